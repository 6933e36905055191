package org.gavel.node.verification.mutation;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A protocol rule that {@code break-rule} can remove in a simulation.
 *
 * <p>The jar contains the {@link Patch} and its compiled classes. The classes are in a nested archive, so they are
 * never on the class path.
 */
public final class BrokenRule {
    /** The resource folder of the patches and their archives. */
    public static final String FOLDER = "broken-rules/";

    public static final String ARCHIVE = ".zip";
    /** The rules, in teaching order. */
    public static final List<String> NAMES = List.of(
            "answer-at-once",
            "commit-at-one-of-three",
            "vote-by-most-common-value",
            "no-epochs",
            "held-before-stored",
            "no-claims",
            "half-is-enough",
            "silence-is-proof");

    private static final List<String> KEYS = List.of("rule", "says", "why", "source", "trouble");

    private final Patch patch;

    private BrokenRule(Patch patch) {
        this.patch = patch;
    }

    public static List<BrokenRule> all() {
        return NAMES.stream().map(BrokenRule::read).toList();
    }

    /** Returns the rule with exactly this name. */
    public static Optional<BrokenRule> named(String name) {
        return NAMES.contains(name) ? Optional.of(read(name)) : Optional.empty();
    }

    private static BrokenRule read(String name) {
        return new BrokenRule(Patch.read(
                name,
                new String(resource(name + Patch.SUFFIX), StandardCharsets.UTF_8)
                        .lines()
                        .toList(),
                KEYS));
    }

    public String name() {
        return patch.name();
    }

    /** Returns the rule as one sentence. */
    public String rule() {
        return patch.about().get("rule");
    }

    /** Returns one sentence on what the patched code does instead. */
    public String instead() {
        return patch.about().get("says");
    }

    /** Returns the reason for the rule. */
    public String why() {
        return patch.about().get("why");
    }

    /** Returns a sentence on how the patched code decides between equally common logs, or an empty string. */
    String tieBreak() {
        return patch.about().getOrDefault("tie", "");
    }

    FaultScript faultScript() {
        return FaultScript.valueOf(patch.about().get("trouble"));
    }

    /** Returns a class loader for a copy of Gavel without this rule. */
    public PatchedClasses classes() {
        Map<String, byte[]> patched = new HashMap<>();
        try (ZipInputStream archive = new ZipInputStream(new ByteArrayInputStream(resource(name() + ARCHIVE)))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                patched.put(entry.getName(), archive.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new PatchedClasses(patched);
    }

    /** Reads a resource from the jar file, because the program keeps only commonly used entries in memory. */
    private static byte[] resource(String name) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(FOLDER + name)) {
            if (in == null) {
                throw new IllegalStateException(
                        "this build of Gavel lacks " + FOLDER + name + "; rebuild it with 'mvn package'");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

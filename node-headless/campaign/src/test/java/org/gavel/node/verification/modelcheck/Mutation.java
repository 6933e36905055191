package org.gavel.node.verification.modelcheck;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.verification.mutation.Patch;
import org.gavel.node.verification.mutation.PatchedClasses;
import org.gavel.node.verification.mutation.compiler.PatchCompiler;
import org.gavel.node.verification.mutation.compiler.PatchFiles;

/**
 * A deliberate bug in replication or elections that the model checker must find.
 *
 * <p>Each mutation is a patch file in {@code src/test/resources/modelcheck}. Its header describes the bug
 * ({@code says}) and names the model that exposes it ({@code world}). The header {@code slow: true} marks a bug that
 * takes more than 20,000 states to find, so that only {@link SmallWorldsCampaign} searches for it.
 */
record Mutation(Patch patch) {
    /** The folder that contains the modules. Tests run in the folder of their module. */
    private static final Path PROJECT = Path.of("../..");

    private static final Path FOLDER = Path.of("src/test/resources/modelcheck");

    static List<Mutation> all() {
        return PatchFolder.list(FOLDER).stream()
                .map(file -> new Mutation(PatchFiles.read(file, List.of("says", "world"))))
                .toList();
    }

    /** Returns the mutation whose patch file has this name, without the suffix. */
    static Mutation named(String name) {
        return all().stream()
                .filter(mutation -> mutation.patch.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no mutation '" + name + "' in " + FOLDER));
    }

    /** Returns one of {@link Worlds#names}, or {@link Worlds#ELECTIONS}. */
    String world() {
        return patch.about().get("world");
    }

    boolean isSlow() {
        return Boolean.parseBoolean(patch.about().get("slow"));
    }

    /** Compiles the patched classes, and throws if the patch does not fit the sources. */
    Map<String, byte[]> compile() {
        return PatchCompiler.compile(patch, PROJECT);
    }

    /** Searches the patched code. Returns a summary and, if an invariant broke, the shortest trace that breaks it. */
    String search(Search.Limits limits) {
        try {
            Method search = new PatchedClasses(compile())
                    .loadClass(Worlds.class.getName())
                    .getDeclaredMethod("search", String.class, long.class, int.class, double.class);
            search.setAccessible(true);
            return (String) search.invoke(null, world(), limits.states(), limits.depth(), limits.seconds());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot run the mutation " + this, e);
        }
    }

    @Override
    public String toString() {
        return patch.name();
    }
}

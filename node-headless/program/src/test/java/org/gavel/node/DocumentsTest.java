package org.gavel.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.wire.DatagramCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the pages, headings, protocol sections, decisions and tests that documents and comments cite exist, and
 * that the manual's commands suit every shell.
 */
class DocumentsTest {
    private static final Set<String> ENDINGS = Set.of("md", "java", "fxml", "css", "xml", "txt", "run");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern PAGE = Pattern.compile("(?<![\\w-])(?:[\\w-]++/)*[\\w-]++\\.md\\b");
    private static final Pattern SECTIONS =
            Pattern.compile("protocol\\.md,? \\(?sections? (\\d+)(?:(?: and | to )(\\d+))?");
    private static final Pattern DECISION = Pattern.compile("decisions?[ /](\\d{4})\\b");
    private static final Pattern TEST =
            Pattern.compile("`(\\w+(?:Test|IT|Measurement|Campaign))(?:[.#](should\\w+))?`");

    /** Matches a command in a block for the shell, or in the text. Comments for {@code ManualIT} have no backticks. */
    private static final Pattern COMMAND = Pattern.compile("```sh\\R(?s:(.*?))```|`((?:mvn|java|gavel-node) [^`]*)`");
    /**
     * Matches what sh, cmd and Windows PowerShell read differently, outside double quotes: operators, comments, single
     * quotes, variables, continued lines, and a dot or comma in an option with one hyphen, at which PowerShell splits
     * it.
     */
    private static final Pattern NOT_PORTABLE = Pattern.compile("&|\\|\\||[;#'$%(){}@<\\\\]|\\s-[^-\\s]\\S*[.,]");

    private final Path projectRoot = projectRoot();
    private final Map<Path, String> texts = texts();

    @Test
    void shouldLinkOnlyToTargetsThatExist() {
        assertThat(missing(".md", LINK, (from, link) -> {
                    Path to = link.group(1).isEmpty()
                            ? from
                            : from.resolveSibling(link.group(1)).normalize();
                    return Files.exists(to)
                            && (link.group(2) == null || anchors(to).contains(link.group(2)));
                }))
                .isEmpty();
    }

    /** A new protocol number needs a new version, so that users can tell incompatible builds apart. */
    @Test
    void shouldBeginTheChangelogWithThisVersionAndItsProtocol() {
        String version = Pattern.compile("<version>(.*)</version>")
                .matcher(texts.get(projectRoot.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(texts.get(projectRoot.resolve("CHANGELOG.md")).lines().filter(line -> line.startsWith("## ")))
                .startsWith("## " + version + ", protocol " + DatagramCodec.VERSION)
                .filteredOn(heading -> heading.matches("## " + Pattern.quote(version) + "\\b.*"))
                .hasSize(1);
    }

    @Test
    void shouldNameOnlyPagesThatExist() {
        Set<String> pages = texts.keySet().stream()
                .map(p -> projectRoot.relativize(p).toString().replace(File.separatorChar, '/'))
                .filter(p -> p.endsWith(".md"))
                .collect(Collectors.toSet());
        assertThat(missing("", PAGE, (from, page) -> pages.stream().anyMatch(p -> ("/" + p)
                        .toLowerCase(Locale.ROOT)
                        .endsWith("/" + page.group().toLowerCase(Locale.ROOT)))))
                .isEmpty();
    }

    @Test
    void shouldCiteOnlySectionsAndDecisionsThatExist() throws IOException {
        String protocol = texts.get(projectRoot.resolve("docs/internals/protocol.md"));
        assertThat(missing("", SECTIONS, (from, cited) -> Stream.of(cited.group(1), cited.group(2))
                        .allMatch(number -> number == null || protocol.contains("\n## " + number + ". "))))
                .isEmpty();
        try (Stream<Path> files = Files.list(projectRoot.resolve("docs/internals/decisions"))) {
            Set<String> decisions =
                    files.map(f -> f.getFileName().toString().substring(0, 4)).collect(Collectors.toSet());
            assertThat(missing("", DECISION, (from, cited) -> decisions.contains(cited.group(1))))
                    .isEmpty();
        }
    }

    @Test
    void shouldNameOnlyTestsThatExist() {
        Map<String, String> classes = texts.entrySet().stream()
                .filter(t -> t.getKey().toString().endsWith(".java"))
                .collect(Collectors.toMap(
                        t -> t.getKey().getFileName().toString().replace(".java", ""),
                        Map.Entry::getValue,
                        (one, other) -> one + other));
        assertThat(missing(
                        ".md",
                        TEST,
                        (from, test) -> classes.containsKey(test.group(1))
                                && (test.group(2) == null
                                        || classes.get(test.group(1)).contains(" " + test.group(2) + "("))))
                .isEmpty();
    }

    /** A block that needs sh follows a paragraph that says so. */
    @Test
    void shouldPrintCommandsThatWorkInShCmdAndPowerShell() {
        assertThat(missing(
                        ".md",
                        COMMAND,
                        (from, found) -> found.group(1) == null
                                ? isPortable(found.group(2))
                                : isPortable(found.group(1)) || isIntroducedAsSh(texts.get(from), found.start())))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mvn package && java",
                "mvn -Pui,watch test",
                "mvn -Da.b=c",
                "java -Dfile=a.txt",
                "mvn verify # all",
                "gavel-node item add 'A b'",
                "java \"$HOME\""
            })
    void shouldRecogniseACommandThatSomeShellMisreads(String command) {
        assertThat(isPortable(command)).isFalse();
    }

    private static boolean isPortable(String commands) {
        return !NOT_PORTABLE
                .matcher(commands.replaceAll("\"[^\"$%\\n]*\"", "quoted"))
                .find();
    }

    private static boolean isIntroducedAsSh(String page, int blockStart) {
        String before =
                page.substring(0, blockStart).replaceAll("(?s)<!--.*?-->", "").strip();
        return Pattern.compile("\\b[Ii]n\\s+sh\\b")
                .matcher(before.substring(before.lastIndexOf("\n\n") + 1))
                .find();
    }

    private interface Check {
        boolean holds(Path from, MatchResult reference);
    }

    /** Returns the references that fail the check, each with the file that contains it. */
    private Set<String> missing(String ending, Pattern pattern, Check check) {
        Set<String> missing = new TreeSet<>();
        texts.forEach((file, text) -> {
            if (file.toString().endsWith(ending) && !file.endsWith("DocumentsTest.java")) {
                pattern.matcher(text)
                        .results()
                        .filter(found -> !check.holds(file, found))
                        .forEach(found -> missing.add(projectRoot.relativize(file) + ": " + found.group()));
            }
        });
        return missing;
    }

    /** Returns the anchors that GitHub derives from the page's headings. */
    private Set<String> anchors(Path page) {
        return texts.getOrDefault(page, "")
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    private static Path projectRoot() {
        return Path.of("../..").toAbsolutePath().normalize();
    }

    private boolean isBuilt(Path file) {
        return ("/" + projectRoot.relativize(file))
                .replace(File.separatorChar, '/')
                .contains("/target/");
    }

    private Map<Path, String> texts() {
        Map<Path, String> texts = new TreeMap<>();
        try (Stream<Path> top = Files.list(projectRoot)) {
            for (Path part :
                    top.filter(p -> !p.getFileName().toString().startsWith(".")).toList()) {
                try (Stream<Path> files = Files.walk(part)) {
                    for (Path file : files.filter(
                                    f -> !isBuilt(f) && ENDINGS.contains(ending(f)) && Files.isRegularFile(f))
                            .toList()) {
                        texts.put(file, Files.readString(file));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }

    private static String ending(Path file) {
        String name = file.getFileName().toString();
        return name.substring(name.lastIndexOf('.') + 1);
    }
}

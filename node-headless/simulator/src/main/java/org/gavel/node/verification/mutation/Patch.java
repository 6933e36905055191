package org.gavel.node.verification.mutation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A change to production code that is only applied in memory, to remove a rule or to introduce a plausible bug.
 *
 * <p>A file {@code NAME.patch.txt} starts with {@code key: value} lines. Each change then has a line {@code @@ path},
 * relative to the project folder, followed by whole source lines with a prefix: ' ' keeps, '-' removes and '+' adds a
 * line. The kept and removed lines must appear in the source file exactly once.
 *
 * @param name the file name without its suffix
 * @param about the header values, by key
 * @param changes at least one change
 */
public record Patch(String name, Map<String, String> about, List<Change> changes) {
    /** The suffix of patch files. */
    public static final String SUFFIX = ".patch.txt";

    /**
     * A change at one place in one file.
     *
     * @param lines the source lines with their prefixes
     */
    public record Change(String path, List<String> lines) {
        public Change {
            lines = List.copyOf(lines);
        }

        private String text(char sign) {
            return String.join(
                    "\n",
                    lines.stream()
                            .filter(l -> l.isEmpty() || l.charAt(0) == ' ' || l.charAt(0) == sign)
                            .map(l -> l.isEmpty() ? "" : l.substring(1))
                            .toList());
        }

        /**
         * Applies the change.
         *
         * @param text the content of the source file
         * @param patch the name of the patch, for the error message
         * @return the new content
         * @throws IllegalStateException if the quoted lines are missing or ambiguous, which means the patch is out of
         *     date
         */
        public String applyTo(String text, String patch) {
            String old = text('-');
            int at = text.indexOf("\n" + old + "\n");
            if (at < 0 || text.indexOf("\n" + old + "\n", at + 1) >= 0) {
                throw new IllegalStateException("patch '" + patch + "': these lines do not appear exactly once in "
                        + path + "; update the patch:\n" + old);
            }
            return text.substring(0, at + 1) + text('+') + text.substring(at + 1 + old.length());
        }
    }

    /**
     * Parses a patch.
     *
     * @param keys the required header keys
     * @throws IllegalStateException if a key is missing or there is no change
     */
    public static Patch read(String name, List<String> lines, List<String> keys) {
        Map<String, String> about = new LinkedHashMap<>();
        List<Change> changes = new ArrayList<>();
        String path = null;
        List<String> hunk = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith("@@ ")) {
                add(changes, path, hunk);
                path = line.substring(3);
            } else if (path != null) {
                hunk.add(line);
            } else if (!line.isBlank()) {
                about.put(
                        line.substring(0, line.indexOf(':')),
                        line.substring(line.indexOf(':') + 1).strip());
            }
        }
        add(changes, path, hunk);
        if (changes.isEmpty() || !about.keySet().containsAll(keys)) {
            throw new IllegalStateException(
                    "patch '" + name + "' needs " + String.join(", ", keys) + " and at least one change");
        }
        return new Patch(name, about, List.copyOf(changes));
    }

    private static void add(List<Change> changes, String path, List<String> hunk) {
        if (path != null) {
            changes.add(new Change(path, hunk));
        }
        hunk.clear();
    }
}

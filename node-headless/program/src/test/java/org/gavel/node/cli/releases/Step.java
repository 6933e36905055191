package org.gavel.node.cli.releases;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One step of a recording. Its first line is an {@link Action}, and its indented lines are {@link Detail}s. Lines that
 * start with {@code #} or are empty are comments. {@code @name} is a file in the script's folder, and {@code ${name}}
 * is a variable.
 */
record Step(List<String> source, List<String> recorded) {
    private static final String INDENT = "  ";
    private static final String OUTPUT = INDENT + "> ";
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    enum Action {
        /** Starts this many nodes. A replay simulates them, so that long auctions take no time. */
        CLUSTER,
        /** Starts a real node with these options, and waits for its {@code ready} line. */
        NODE,
        /** Runs a command. */
        RUN,
        /** Writes the input to a file. */
        WRITE,
        /** Reads a file that a command has saved. */
        READ,
        /** Sends a request with a method and a URL. The input has the headers and the body. */
        HTTP
    }

    enum Detail {
        /** A line of input. */
        INPUT("<"),
        /** Sets an environment variable, as {@code NAME=VALUE}. */
        ENV("env"),
        /** Gives the step a process of its own in a replay, too. */
        PROCESS("process"),
        /** Repeats the step until its output contains a match of this regular expression. */
        UNTIL("until"),
        /** Stores the first value of this JSON field in a variable of the same name. */
        KEEP("keep"),
        /** Masks the values of these JSON fields. */
        MASK("mask"),
        /** Leaves out these JSON fields, which only some runs have. */
        OMIT("omit"),
        /** Sorts output whose order means nothing. */
        SORT("sort"),
        /** Adds these arguments in a replay, as an upgrade step in the changelog says. */
        UPGRADE("upgrade"),
        /** Names the fields or kinds of line that have changed on purpose, with an upgrade step in the changelog. */
        DIFFERS("differs");

        private final String word;

        Detail(String word) {
            this.word = word;
        }
    }

    static List<Step> parse(List<String> lines) {
        List<Step> steps = new ArrayList<>();
        List<String> comments = new ArrayList<>();
        for (String line : lines) {
            if (isComment(line)) {
                comments.add(line);
            } else if (line.startsWith(OUTPUT)) {
                steps.get(steps.size() - 1).recorded.add(line.substring(OUTPUT.length()));
            } else if (line.startsWith(INDENT)) {
                String word = line.strip().split(" ")[0];
                if (List.of(Detail.values()).stream().noneMatch(detail -> detail.word.equals(word))) {
                    throw new IllegalArgumentException("unknown detail of a step: " + line);
                }
                steps.get(steps.size() - 1).source.add(line);
            } else {
                comments.add(line);
                steps.add(new Step(new ArrayList<>(comments), new ArrayList<>()));
                comments.clear();
            }
        }
        return steps;
    }

    private static boolean isComment(String line) {
        return line.isEmpty() || line.startsWith("#");
    }

    /** Returns the step as it is stored, with this output in place of the recorded one. */
    List<String> withOutput(List<String> output) {
        List<String> lines = new ArrayList<>(source);
        output.forEach(line -> lines.add(OUTPUT + line));
        return lines;
    }

    String title() {
        return source.stream().filter(line -> !isComment(line)).findFirst().orElseThrow();
    }

    Action action() {
        return Action.valueOf(title().split(" ")[0].toUpperCase(Locale.ROOT));
    }

    List<String> arguments() {
        return WORD.matcher(title())
                .results()
                .skip(1)
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    /** Returns the rest of each line with this detail. */
    List<String> lines(Detail detail) {
        String start = INDENT + detail.word + " ";
        return source.stream()
                .filter(line -> (line + " ").startsWith(start))
                .map(line -> line.substring(Math.min(line.length(), start.length())))
                .toList();
    }

    List<String> words(Detail detail) {
        return lines(detail).stream()
                .flatMap(line -> List.of(line.split(" ")).stream())
                .toList();
    }
}

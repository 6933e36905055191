package org.gavel.node.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Merges the {@code --verbose} logs of running nodes. They have no dates, so a run must not cross midnight. */
final class RingLog {
    static final String MANAGER_SERVES = "replication serving ring: .*";
    static final String ELECTION = "election started ring: election for epoch (\\d+) .*";

    private static final Pattern EVENT = Pattern.compile("(\\S+) INFO +trace: (.*)");

    record Event(LocalTime at, int machine, String text) {}

    /** Reads each line of one log once, so that frequent polling takes little processor time from the nodes. */
    private final class Source {
        private final int machine;
        private final Path file;
        private long readBytes;

        Source(int machine, Path file) {
            this.machine = machine;
            this.file = file;
        }

        void readNewLines() throws IOException {
            if (Files.size(file) == readBytes) {
                return;
            }
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(readBytes);
                // This charset has one character for each byte. An incomplete line is left for the next call.
                String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                String complete = text.substring(0, text.lastIndexOf('\n') + 1);
                readBytes += complete.length();
                complete.lines()
                        .map(EVENT::matcher)
                        .filter(Matcher::matches)
                        .forEach(line -> events.add(new Event(LocalTime.parse(line.group(1)), machine, line.group(2))));
            }
        }
    }

    private final List<Source> sources = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    void follow(int machine, Path file) {
        sources.add(new Source(machine, file));
    }

    /** Returns the later events that match the pattern, the earliest first. */
    List<Event> events(LocalTime since, String pattern) throws IOException {
        for (Source source : sources) {
            source.readNewLines();
        }
        Pattern wanted = Pattern.compile(pattern);
        return events.stream()
                .filter(event -> event.at().isAfter(since))
                .filter(event -> wanted.matcher(event.text()).matches())
                .sorted(Comparator.comparing(Event::at))
                .toList();
    }

    /** Counts the different values that the pattern's group has in these events. */
    static long countDistinct(List<Event> events, String pattern) {
        return events.stream()
                .map(event -> event.text().replaceAll(pattern, "$1"))
                .distinct()
                .count();
    }
}

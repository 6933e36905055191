package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.identity.Uid;

/**
 * Holds the details that messages need: the location and time of each line, and the names of the clients. None of this
 * affects the verdict. Lines are numbered from 1 through the merged history of all files.
 */
final class LineDetails {
    private final ClientIds parties;
    private final List<HistoryFeed> feeds = new ArrayList<>();
    /** A line without a time has NaN. */
    private double[] times = new double[64];
    /** Maps a merged line number to the line number in its file. It stays empty if there is only one file. */
    private int[] lineInFile = new int[0];

    private short[] file = new short[0];

    LineDetails(ClientIds parties) {
        this.parties = parties;
    }

    void addFeed(HistoryFeed feed) {
        feeds.add(feed);
    }

    void note(int line, HistoryFeed feed, Double at) {
        while (line >= times.length) {
            times = Arrays.copyOf(times, times.length * 2);
        }
        times[line] = at == null ? Double.NaN : at;
        if (feeds.size() > 1) {
            lineInFile = lineInFile.length < times.length ? Arrays.copyOf(lineInFile, times.length) : lineInFile;
            file = file.length < times.length ? Arrays.copyOf(file, times.length) : file;
            lineInFile[line] = feed.line();
            file[line] = (short) feeds.indexOf(feed);
        }
    }

    String name(Uid party) {
        return parties.name(party);
    }

    /** Returns a location such as 'line 57' or 'line 57 of b.jsonl'. */
    String place(int line) {
        return feeds.size() > 1
                ? "line " + lineInFile[line] + " of " + feeds.get(file[line]).name()
                : "line " + line;
    }

    /**
     * Returns a location such as 'lines 41 and 49', or a single line if the call is implicit or the answer is missing.
     */
    String places(Operation operation) {
        boolean both = operation.invokedAt() > 0 && operation.isAnswered();
        return both
                ? place(operation.returnedAt())
                        .replaceFirst(
                                "^line ",
                                "lines " + place(operation.invokedAt()).split(" ")[1] + " and ")
                : place(operation.isAnswered() ? operation.returnedAt() : operation.invokedAt());
    }

    /** Returns the formatted time of a line, or an empty string. */
    String time(int line, boolean exact) {
        if (feeds.isEmpty() || line < 1 || line >= times.length || Double.isNaN(times[line])) {
            return "";
        }
        return feeds.get(feeds.size() > 1 ? file[line] : 0).clock().show(times[line], exact);
    }
}

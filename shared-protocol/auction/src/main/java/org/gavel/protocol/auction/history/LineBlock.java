package org.gavel.protocol.auction.history;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.LineCodec;
import org.gavel.protocol.auction.codec.Varints;

/** A few consecutive lines of a lot, which can be decoded without the others. It never splits an entry's lines. */
final class LineBlock {
    /** A page decodes up to about this many lines of each lot in vain, and a block takes about 100 bytes. */
    private static final int USUAL_LINES = 16;

    private final String lot;
    private final Varints bytes;
    private final int offset;
    private final LineCodec start;
    private int size;
    private long firstSeq = Long.MAX_VALUE;
    private long lastSeq;

    LineBlock(String lot, Varints bytes, int offset, LineCodec start) {
        this.lot = lot;
        this.bytes = bytes;
        this.offset = offset;
        this.start = start;
    }

    boolean hasRoomFor(long seq) {
        return size < USUAL_LINES || seq == lastSeq;
    }

    void extendTo(long seq) {
        size++;
        firstSeq = Math.min(firstSeq, seq);
        lastSeq = Math.max(lastSeq, seq);
    }

    boolean overlaps(HistoryQuery query) {
        return lastSeq > query.afterSeq() && firstSeq < query.beforeSeq();
    }

    long lastSeq() {
        return lastSeq;
    }

    List<HistoryLine> lines() {
        Varints.Reader in = bytes.reader();
        in.in().position(offset);
        LineCodec codec = start.copy();
        List<HistoryLine> lines = new ArrayList<>(size);
        while (lines.size() < size) {
            lines.add(codec.read(in, lot));
        }
        return lines;
    }
}

package org.gavel.protocol.auction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.identity.Uid;

/** The lines of one lot. They stay encoded, so that they need little memory and a snapshot only copies them. */
final class LotLines {

    /** Of the lines that have this in common, the last is worth keeping. */
    private record Subject(Uid bidder, Kind kind, boolean isAutomatic) {}

    private final String lot;
    private final List<LineBlock> blocks = new ArrayList<>();
    private HistoryPeople people;
    private Varints bytes = new Varints();
    private LineCodec writer;
    private int size;
    private long addedSinceTrim;
    private long dropped;
    private long unrecorded;

    /** The lines after this place in the order are complete. */
    private long gapSeq;

    LotLines(String lot, HistoryPeople people) {
        this.lot = lot;
        this.people = people;
        writer = new LineCodec(people);
    }

    void add(HistoryLine line) {
        append(line);
        addedSinceTrim++;
    }

    private void append(HistoryLine line) {
        index(line.seq(), bytes.length(), writer);
        writer.write(bytes, line);
    }

    /** Counts the line at this offset, given the codec as it was before that line. */
    private void index(long seq, int offset, LineCodec before) {
        if (blocks.isEmpty() || !blocks.get(blocks.size() - 1).hasRoomFor(seq)) {
            blocks.add(new LineBlock(lot, bytes, offset, before.copy()));
        }
        blocks.get(blocks.size() - 1).extendTo(seq);
        size++;
    }

    Stream<LineBlock> blocks() {
        return blocks.stream();
    }

    List<HistoryLine> lines() {
        List<HistoryLine> lines = new ArrayList<>(size);
        blocks.forEach(block -> lines.addAll(block.lines()));
        return lines;
    }

    void replace(List<HistoryLine> lines) {
        bytes = new Varints();
        writer = new LineCodec(people);
        size = 0;
        blocks.clear();
        lines.forEach(this::append);
    }

    void moveTo(HistoryPeople others) {
        List<HistoryLine> lines = lines();
        people = others;
        replace(lines);
    }

    /**
     * Keeps the newest lines and all purchases. It also keeps up to half as many older ones: each bidder's last of each
     * kind, so that a flood of bids does not wipe out the other bidders. Those of the high bidder always stay.
     */
    void trimTo(int newest) {
        addedSinceTrim = 0;
        if (size <= newest) {
            return;
        }
        List<HistoryLine> lines = lines();
        List<HistoryLine> kept = new ArrayList<>();
        Set<Subject> seen = new HashSet<>();
        Uid leader = lines.stream()
                .filter(HistoryLine::isStandingBid)
                .map(line -> line.bidder().id())
                .reduce(Uid.NOBODY, (earlier, later) -> later);
        for (int i = size - 1; i >= 0; i--) {
            HistoryLine line = lines.get(i);
            boolean isNeeded = i >= size - newest || line.kind() == Kind.PURCHASE && !line.struck();
            if (isNeeded
                    || !line.struck()
                            && (seen.size() < newest / 2 || line.bidder().id().equals(leader))
                            && seen.add(
                                    new Subject(line.bidder().id(), line.kind(), line.source() == Source.MAXIMUM))) {
                kept.add(line);
            } else {
                dropped++;
                gapSeq = Math.max(gapSeq, lines.get(size - newest - 1).seq());
            }
        }
        Collections.reverse(kept);
        replace(kept);
    }

    String lot() {
        return lot;
    }

    int size() {
        return size;
    }

    long addedSinceTrim() {
        return addedSinceTrim;
    }

    long lastSeq() {
        return writer.lastSeq();
    }

    long gapSeq() {
        return gapSeq;
    }

    long dropped() {
        return dropped;
    }

    long unrecorded() {
        return unrecorded;
    }

    void setUnrecorded(long bids) {
        unrecorded = bids;
    }

    void write(Varints out) {
        out.put(lot)
                .put(addedSinceTrim)
                .put(dropped)
                .put(unrecorded)
                .put(gapSeq)
                .put(bytes);
    }

    static LotLines read(Varints.Reader in, HistoryPeople people) {
        LotLines read = new LotLines(in.text(), people);
        read.addedSinceTrim = in.number();
        read.dropped = in.number();
        read.unrecorded = in.number();
        read.gapSeq = in.number();
        read.bytes = in.block();
        // This also checks the bytes, and positions the writer.
        for (Varints.Reader lines = read.bytes.reader(); lines.in().hasRemaining(); ) {
            int offset = lines.in().position();
            LineCodec before = read.writer.copy();
            read.index(read.writer.read(lines, read.lot).seq(), offset, before);
        }
        return read;
    }
}

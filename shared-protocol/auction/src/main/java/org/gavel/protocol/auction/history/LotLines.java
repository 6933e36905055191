package org.gavel.protocol.auction.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPeople;
import org.gavel.protocol.auction.LineCodec;
import org.gavel.protocol.auction.codec.Varints;

/** The lines of one lot. They stay encoded, so that they need little memory and a snapshot only copies them. */
public final class LotLines {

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

    private ReplayNotes notes = new ReplayNotes();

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

    public List<HistoryLine> lines() {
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

    /** Keeps the newest lines, and the older ones that {@link KeptLines} chooses. */
    void trimTo(int newest) {
        addedSinceTrim = 0;
        if (size <= newest) {
            return;
        }
        List<HistoryLine> lines = lines();
        BitSet isKept = notes.isEmpty() ? KeptLines.forReading(lines, newest) : KeptLines.forReplay(lines, newest);
        if (isKept.cardinality() < size) {
            dropped += size - isKept.cardinality();
            gapSeq = Math.max(gapSeq, lines.get(size - newest - 1).seq());
            notes.onTrimmed(lines, isKept);
            replace(isKept.stream().mapToObj(lines::get).toList());
        }
    }

    /** Replaces the lines after a correction. Those that a replay has inserted bring the next trim nearer. */
    void rewrite(List<HistoryLine> lines) {
        addedSinceTrim += notes.isEmpty() ? 0 : lines.size() - size;
        replace(lines);
    }

    public ReplayNotes notes() {
        return notes;
    }

    void setNotes(ReplayNotes others) {
        notes = others;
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

    public long gapSeq() {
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

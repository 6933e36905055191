package org.gavel.protocol.auction;

import java.util.OptionalLong;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.codec.Varints;

/**
 * Writes or reads one sequence of history lines. Numbers are relative to the line before, so a bid takes about 12
 * bytes.
 */
public final class LineCodec {

    private static final Kind[] KINDS = Kind.values();
    private static final Source[] SOURCES = Source.values();

    // The first number of a line holds its source, these flags and its kind.
    private static final int SOURCE_MASK = 7;
    private static final int STRUCK = 8;
    private static final int UNTIMED = 16;
    private static final int DETAILED = 32;
    private static final int KIND_SHIFT = 6;

    private final HistoryPeople people;
    private long seq;
    private long atMs;
    private long amountCents;

    public LineCodec(HistoryPeople people) {
        this.people = people;
    }

    /** Returns a codec that continues from the same line. */
    public LineCodec copy() {
        LineCodec copy = new LineCodec(people);
        copy.seq = seq;
        copy.atMs = atMs;
        copy.amountCents = amountCents;
        return copy;
    }

    public long lastSeq() {
        return seq;
    }

    public void write(Varints out, HistoryLine line) {
        Reason reason = line.reason();
        boolean isDetailed = !line.author().id().isNobody()
                || line.count() != 1
                || !reason.code().isEmpty()
                || !reason.text().isEmpty();
        int flags = (line.struck() ? STRUCK : 0) | (line.atMs().isEmpty() ? UNTIMED : 0) | (isDetailed ? DETAILED : 0);
        out.put(line.kind().ordinal() << KIND_SHIFT | flags | line.source().ordinal())
                .put(line.seq() - seq)
                .put(line.atMs().orElse(atMs) - atMs)
                .put(line.amountCents() - amountCents)
                .put(people.numberOf(line.bidder()));
        seq = line.seq();
        atMs = line.atMs().orElse(atMs);
        amountCents = line.amountCents();
        if (isDetailed) {
            out.put(people.numberOfAuthor(line.author()))
                    .put(line.count())
                    .put(reason.code())
                    .put(reason.arguments().size());
            reason.arguments().forEach(out::put);
            out.put(reason.text());
        }
    }

    public HistoryLine read(Varints.Reader in, String lot) {
        int head = (int) in.number();
        seq += in.number();
        atMs += in.number();
        amountCents += in.number();
        boolean isDetailed = (head & DETAILED) != 0;
        return new HistoryLine(
                seq,
                (head & UNTIMED) == 0 ? OptionalLong.of(atMs) : OptionalLong.empty(),
                lot,
                KINDS[head >> KIND_SHIFT],
                SOURCES[head & SOURCE_MASK],
                people.get(in.number()),
                isDetailed ? people.author(in.number()) : Person.NOBODY,
                amountCents,
                isDetailed ? (int) in.number() : 1,
                (head & STRUCK) != 0,
                isDetailed ? new Reason(in.text(), in.list(in::text), in.text()) : Reason.NONE);
    }
}

package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;

/** The lines that an auction's history must have, as the reference models derive them from the committed commands. */
final class ReferenceHistory {

    /** The entry that is being applied. */
    record Origin(long seq, Uid sender, Source source) {}

    /** One expected line. */
    static final class Row {
        final Origin origin;
        final String lot;
        final Kind kind;
        final Uid bidder;
        final long cents;

        /** Whether a maximum has placed this bid. */
        boolean isAutomatic;

        boolean isStruck;

        private Row(Origin origin, String lot, Kind kind, Uid bidder, long cents) {
            this.origin = origin;
            this.lot = lot;
            this.kind = kind;
            this.bidder = bidder;
            this.cents = cents;
        }
    }

    /** The bidder, the amount and the source are compared for these. For the others, it is their place and author. */
    private static final Set<Kind> OFFERS =
            EnumSet.of(Kind.BID, Kind.MAXIMUM, Kind.PURCHASE, Kind.REFUSED_BID, Kind.REFUSED_MAXIMUM);

    private final List<Row> rows = new ArrayList<>();
    private Origin now = new Origin(0, Uid.NOBODY, Source.UNKNOWN);

    void begin(LogEntry entry, JsonObject command) {
        String type = command.get("type").getAsString();
        boolean isOwnBid = BidKind.ofType(type) != null && !command.has("paddle");
        now = new Origin(
                entry.index(),
                entry.client(),
                type.equals(RelayedBid.TYPE) ? Source.PHONE : isOwnBid ? Source.CLIENT : Source.CLERK);
    }

    Origin now() {
        return now;
    }

    Row add(String lot, Kind kind, Uid bidder, long cents) {
        return insert(now, lot, kind, bidder, cents);
    }

    Row insert(Origin origin, String lot, Kind kind, Uid bidder, long cents) {
        Row row = new Row(origin, keyOf(lot), kind, bidder, cents);
        rows.add(row);
        return row;
    }

    private static String keyOf(String lot) {
        return lot.strip().toLowerCase(Locale.ROOT);
    }

    void onAccepted(String lot, BidKind kind, Uid sender, long cents, Lead before, Move move) {
        if (kind == BidKind.MAXIMUM) {
            add(lot, Kind.MAXIMUM, sender, cents);
        }
        placedBy(before, move)
                .forEach((bidder, bid) -> add(lot, Kind.BID, bidder, bid).isAutomatic =
                        kind == BidKind.MAXIMUM || !bidder.equals(sender));
    }

    static Map<Uid, Long> placedBy(Lead before, Move move) {
        Map<Uid, Long> placed = new LinkedHashMap<>();
        if (move.lead().bids() - before.bids() > 1) {
            placed.put(move.outbid(), move.outbidCents());
        }
        if (move.lead().bids() > before.bids()) {
            placed.put(move.lead().bidder(), move.lead().priceCents());
        }
        return placed;
    }

    void onRefused(String lot, BidKind kind, Uid sender, long cents) {
        add(lot, kind == BidKind.MAXIMUM ? Kind.REFUSED_MAXIMUM : Kind.REFUSED_BID, sender, cents);
    }

    /** Returns a lot's rows of these kinds. */
    List<Row> all(String lot, Kind... kinds) {
        String key = keyOf(lot);
        return rows.stream()
                .filter(row -> row.lot.equals(key) && List.of(kinds).contains(row.kind))
                .toList();
    }

    List<Row> standing(String lot, Kind... kinds) {
        return all(lot, kinds).stream().filter(row -> !row.isStruck).toList();
    }

    /** Returns those who have lines that only they may see. */
    List<Uid> privateReaders() {
        return rows.stream()
                .filter(row -> row.kind.isPrivate())
                .map(row -> row.bidder)
                .distinct()
                .toList();
    }

    /**
     * Describes how a whole history, as a guest or the public sees it, differs from this one. Attempts after the end
     * are not in the auction's log, and so are left out.
     */
    Optional<String> differenceTo(HistoryPage page, Uid reader) {
        List<HistoryLine> lines = page.lines().stream()
                .filter(line -> line.kind() != Kind.MAXIMUM_ENDED
                        && !line.reason().code().equals(ReasonCode.ALREADY_CLOSED.code()))
                .toList();
        List<String> surplus = lines.stream()
                .map(line -> describe(
                        new Origin(line.seq(), line.author().id(), line.source()),
                        keyOf(line.lot()),
                        line.kind(),
                        line.bidder().id(),
                        line.amountCents() * (line.kind() == Kind.PURCHASE ? line.count() : 1),
                        line.struck()))
                .collect(Collectors.toCollection(ArrayList::new));
        List<Row> missing = rows.stream()
                .filter(row -> row.kind != Kind.MAXIMUM_ENDED
                        && (!row.kind.isPrivate() && !(row.isAutomatic && row.isStruck) || row.bidder.equals(reader)))
                .filter(row -> !surplus.remove(describe(row, reader)))
                .filter(row -> !mayBeDropped(row))
                .toList();
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            return Optional.of("it lacks "
                    + missing.stream().map(row -> describe(row, reader)).toList() + ", and should not have " + surplus);
        }
        Map<String, Long> prices = new HashMap<>();
        return IntStream.range(0, lines.size())
                .filter(i -> i > 0 && lines.get(i).seq() < lines.get(i - 1).seq()
                        || lines.get(i).isStandingBid()
                                && prices.merge(lines.get(i).lot(), lines.get(i).amountCents(), Math::max)
                                        > lines.get(i).amountCents())
                .mapToObj(i -> lines.get(i) + " is out of order")
                .findFirst();
    }

    private boolean mayBeDropped(Row old) {
        long later = rows.stream()
                .filter(row -> row.lot.equals(old.lot)
                        && row.kind.isRefusal() == old.kind.isRefusal()
                        && row.origin.seq >= old.origin.seq)
                .count();
        return later > (old.kind.isRefusal() ? BidHistory.LOT_REFUSALS : BidHistory.LOT_LINES);
    }

    private String describe(Row row, Uid reader) {
        boolean showsMaximum = row.isAutomatic
                && (row.bidder.equals(reader)
                        || rows.stream()
                                .noneMatch(set -> set.kind == Kind.MAXIMUM
                                        && set.origin == row.origin
                                        && set.bidder.equals(row.bidder)));
        boolean isSecret = row.kind == Kind.MAXIMUM || row.kind == Kind.REFUSED_MAXIMUM;
        return describe(
                new Origin(row.origin.seq, row.origin.sender, showsMaximum ? Source.MAXIMUM : row.origin.source),
                row.lot,
                row.kind,
                row.bidder,
                isSecret ? 0 : row.cents,
                row.isStruck);
    }

    private static String describe(Origin origin, String lot, Kind kind, Uid bidder, long cents, boolean isStruck) {
        String details = OFFERS.contains(kind)
                ? bidder + " " + cents + " " + origin.source + (isStruck && kind != Kind.PURCHASE ? " struck" : "")
                : kind == Kind.SOLD || kind == Kind.PASSED ? bidder + " " + cents : "by " + origin.sender;
        return origin.seq + " lot " + lot + " " + kind + " " + details;
    }
}

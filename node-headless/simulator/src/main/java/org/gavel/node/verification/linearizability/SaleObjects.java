package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;

/**
 * Splits the history of a sale into one history per lot, because each lot is a separate object with its own order.
 *
 * <p>A clerk command for all lots appears in every history. A command whose lot is unknown may have applied to any of
 * them.
 */
final class SaleObjects {
    /** The ID prefix of a bidder in the room, who has a paddle but no client. The paddle number fills the low bits. */
    private static final long ROOM_BIDDER_PREFIX = 0x7061_6464_6c65_0000L;

    private final String saleId;
    private final SaleRules rules;
    private final List<Operation> onSale;
    private final Map<String, List<Operation>> onLots;
    private final LineDetails notes;
    private final Map<Integer, Uid> paddles = new HashMap<>();

    /**
     * @param onSale the operations whose call names no lot
     * @param onLots the other operations, by lot
     */
    SaleObjects(
            String saleId,
            SaleRules rules,
            List<Operation> onSale,
            Map<String, List<Operation>> onLots,
            LineDetails notes) {
        this.saleId = saleId;
        this.rules = rules;
        this.onSale = onSale;
        this.onLots = new LinkedHashMap<>(onLots);
        this.notes = notes;
        onSale.forEach(this::learnPaddle);
        onLots.values().forEach(operations -> operations.forEach(this::learnPaddle));
    }

    private void learnPaddle(Operation o) {
        boolean accepted = o.op().isBid() && o.isAnswered() && o.answer().accepted();
        if (accepted
                && o.sale() != null
                && o.sale().paddle() > 0
                && !o.sale().holder().isNobody()) {
            paddles.put(o.sale().paddle(), o.sale().holder());
        }
    }

    /** Returns the history of the sale itself, followed by those of its lots. */
    List<AuctionHistory> histories() {
        Set<String> lots = new LinkedHashSet<>();
        for (Operation o : onSale) {
            if (o.sale() != null) {
                lots.addAll(o.sale().listed().keySet());
                lots.add(o.sale().lot());
            }
        }
        lots.addAll(onLots.keySet());
        lots.remove("");
        List<String> unchecked = new ArrayList<>();
        List<AuctionHistory> histories = new ArrayList<>();
        for (String lot : lots) {
            Optional<Operation> amend = onLots.getOrDefault(lot, List.of()).stream()
                    .filter(o -> o.op() == Op.AMEND)
                    .findFirst();
            if (amend.isPresent()) {
                unchecked.add(saleId + "/" + lot
                        + " was not checked, because a corrected purchase or a merged bill changed it ("
                        + notes.places(amend.get()) + ")");
                continue;
            }
            List<Operation> all = new ArrayList<>(onLots.getOrDefault(lot, List.of()).stream()
                    .filter(SaleObjects::mayCount)
                    .toList());
            onSale.stream()
                    .filter(o -> o.op() == Op.BLOCK || o.sale() != null && mayCount(o) && concerns(o, lot))
                    .map(o -> only(o, lot))
                    .forEach(all::add);
            all.removeIf(o -> o.op() == Op.REMOVE_BIDS);
            Optional<Operation> rework =
                    removalFrom(all).or(() -> undoUnderOtherTerms(all)).or(() -> undoForGuest(all));
            if (rework.isPresent()) {
                unchecked.add(
                        saleId + "/" + lot + " was not checked, because its prices may have been worked out again ("
                                + notes.places(rework.get()) + ")");
                continue;
            }
            all.replaceAll(this::attributeToPaddleHolder);
            List<Uid> holders = all.stream()
                    .filter(o -> o.op() == Op.MAXIMUM)
                    .map(Operation::client)
                    .toList();
            all.removeIf(o -> o.op() == Op.BLOCK && !holders.contains(o.client()));
            all.sort(Comparator.comparingInt(Operation::invokedAt));
            histories.add(
                    new AuctionHistory(saleId + "/" + lot, Terms.of(0, 1), List.copyOf(all), notes, rules, List.of()));
            untraceableUndo(all)
                    .ifPresent(undo ->
                            unchecked.add(saleId + "/" + lot + " was only partly checked: after the undo for paddle "
                                    + undo.sale().paddle() + " (" + notes.places(undo)
                                    + "), only sequence numbers were checked, because the undone purchase is unknown"));
        }
        histories.add(
                0,
                new AuctionHistory(
                        saleId,
                        Terms.of(0, 1),
                        onSale.stream()
                                .filter(o -> o.op() == Op.JOIN || o.op() == Op.RESULT)
                                .map(SaleObjects::withoutLots)
                                .toList(),
                        notes,
                        null,
                        List.copyOf(unchecked)));
        return histories;
    }

    /** A history does not say which client has which paddle, so the removal of such a paddle may concern any lot. */
    private Optional<Operation> removalFrom(List<Operation> onLot) {
        return onSale.stream()
                .filter(o -> o.op() == Op.REMOVE_BIDS && o.sale() != null && mayCount(o))
                .filter(removal -> removal.sale().paddle() >= SaleWord.FIRST_OWN_PADDLE
                        || onLot.stream()
                                .anyMatch(o -> o.op().isBid()
                                        && o.sale() != null
                                        && o.sale().paddle() == removal.sale().paddle()))
                .findFirst();
    }

    /**
     * Returns an undo that may have followed a new list and a restore, and so have met other prices than its bid did.
     */
    private Optional<Operation> undoUnderOtherTerms(List<Operation> onLot) {
        Optional<Operation> step = onLot.stream()
                .filter(o -> o.op().isBid() && rules.rules().includes(RuleSet.FORMAT_18))
                .min(Comparator.comparingInt(Operation::invokedAt));
        for (Op next : List.of(Op.LOTS, Op.RESTORE, Op.UNDO)) {
            step = step.flatMap(before -> onLot.stream()
                    .filter(o -> o.op() == next && o.returnedAt() > before.invokedAt())
                    .min(Comparator.comparingInt(Operation::invokedAt)));
        }
        return step;
    }

    /** Returns an undo that names a paddle on a lot with bids, and so may take back a bid from before later ones. */
    private Optional<Operation> undoForGuest(List<Operation> onLot) {
        boolean hasBids = onLot.stream()
                .anyMatch(o -> (o.op() == Op.BID || o.op() == Op.MAXIMUM)
                        && (!o.isAnswered() || o.answer().accepted()));
        return onLot.stream()
                .filter(o -> hasBids && rules.rules().includes(RuleSet.FORMAT_19))
                .filter(o -> o.op() == Op.UNDO && o.sale() != null && o.sale().paddle() > 0)
                .findFirst();
    }

    /** Returns the first undo that can make a lot's purchases {@link LotOrders#UNKNOWN}. */
    private static Optional<Operation> untraceableUndo(List<Operation> onLot) {
        boolean fixed = onLot.stream()
                .filter(o -> o.op() == Op.LOTS && o.sale() != null)
                .flatMap(o -> o.sale().listed().values().stream())
                .anyMatch(LotTerms::isFixed);
        return onLot.stream()
                .filter(o -> fixed
                        && o.op() == Op.UNDO
                        && o.sale() != null
                        && o.sale().paddle() >= SaleWord.FIRST_OWN_PADDLE)
                .findFirst();
    }

    /** Removes the price from the sale's result, because it is the total of all lots. */
    private static Operation withoutLots(Operation o) {
        Answer answer = o.answer();
        return o.op() != Op.RESULT || answer == null
                ? o
                : new Operation(
                        o.process(),
                        o.op(),
                        o.client(),
                        0,
                        new Answer(
                                true,
                                answer.seq(),
                                Answer.ABSENT,
                                Answer.ABSENT,
                                Answer.ABSENT,
                                null,
                                false,
                                answer.cancelled()),
                        o.invokedAt(),
                        o.returnedAt(),
                        null);
    }

    /** Returns false for a rejected clerk command, because the reasons for those are not checked. */
    private static boolean mayCount(Operation o) {
        return !o.op().isClerks() || !o.isAnswered() || o.answer().accepted();
    }

    private boolean concerns(Operation o, String lot) {
        return switch (o.op()) {
            case LOTS -> o.sale().listed().containsKey(lot);
            case PAUSE, RESUME -> true;
            case BEGIN ->
                rules.way() == SaleWay.SILENT
                        || !o.isAnswered()
                        || o.sale().lot().equals(lot);
            default ->
                o.isAnswered()
                        ? o.sale().lot().equals(lot)
                        : o.sale().lot().isEmpty() || o.sale().lot().equals(lot);
        };
    }

    private static Operation only(Operation o, String lot) {
        return o.op() != Op.LOTS
                ? o
                : new Operation(
                        o.process(),
                        o.op(),
                        o.client(),
                        0,
                        o.answer(),
                        o.invokedAt(),
                        o.returnedAt(),
                        new SaleArguments(lot, 0, Map.of(lot, o.sale().listed().get(lot)), Uid.NOBODY, 1, false));
    }

    private Operation attributeToPaddleHolder(Operation o) {
        int paddle = o.op().isBid() && o.sale() != null ? o.sale().paddle() : 0;
        return paddle == 0 ? o : o.by(paddles.getOrDefault(paddle, inTheRoom(paddle)));
    }

    static Uid inTheRoom(int paddle) {
        return new Uid(ROOM_BIDDER_PREFIX | paddle);
    }

    static boolean isInTheRoom(Uid bidder) {
        return (bidder.value() & ~0xffffL) == ROOM_BIDDER_PREFIX;
    }
}

package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.Plurals;

/**
 * A clerk's command to a sale.
 *
 * @param ambiguity sentences that say how an ambiguous line was read, or an empty string
 * @param guests the names by paddle from elsewhere in the event: from the ledger or from another sale
 * @param ledger the ledger as it was last read. A sale runs without the ring, so it may be old or empty.
 */
public record ClerkEntry(SaleWord command, String ambiguity, SaleInfo sale, Map<Integer, String> guests, Ledger ledger)
        implements Entry {
    /** Returns true if the command may take a lot or a purchase off a bill, so that it needs a recent ledger. */
    public static boolean mayChangeBill(SaleWord command, SaleInfo sale) {
        LotInfo lot = lotOf(command, sale);
        return lot != null
                && (command.action() == SaleAction.UNDO && (lot.hasFixedPrice() || isLastHammer(lot, sale))
                        || command.action() == SaleAction.REOFFER && lot.isSold() && !lot.hasFixedPrice());
    }

    private static boolean isLastHammer(LotInfo lot, SaleInfo sale) {
        return lot.isSold() && sale.way() == SaleWay.LIVE && lot.equals(sale.inFront());
    }

    /** Returns the lot that a command names, or else the current one, or null. */
    public static LotInfo lotOf(SaleWord command, SaleInfo sale) {
        return command.lot().isEmpty() ? sale.inFront() : sale.lot(command.lot());
    }

    /**
     * Returns why the command must not be sent, although the sale would accept it. The auctioneer ends a blocked
     * guest's maximum a moment after it has been recorded.
     */
    public Optional<String> refusal() {
        return command.bidKind() != BidKind.MAXIMUM || !isPossibleBid(lotOf(command, sale))
                ? Optional.empty()
                : blockedGuests()
                        .findFirst()
                        .map(guest -> guest.label() + " is blocked, and so cannot have a maximum."
                                + " Unblock the guest first, or enter a bid.");
    }

    private Stream<Guest> blockedGuests() {
        return ledger.unmerged().guests(command.paddle()).stream().filter(ledger::isBlocked);
    }

    /**
     * Returns the command to send once its doubts are confirmed. A sale below the reserve names its price, so that the
     * lot does not sell at another if a bid or a maximum arrives meanwhile.
     */
    public SaleWord confirmed() {
        LotInfo lot = lotOf(command, sale);
        if (isHammerBelowReserve(lot)) {
            return SaleWord.accept(lot.lot(), lot.priceCents());
        }
        if (isAcceptAtMaximum(lot)) {
            return SaleWord.accept(lot.lot(), sale.secrets().acceptPrices().get(lot.lot()));
        }
        return isBelowAsking(lot) ? command.belowAsking() : command;
    }

    @Override
    public Assessment assess(AmountNotation notation) {
        Assessment found = ofCommand(cents -> notation.billed(cents, sale.currency()));
        if (ambiguity.isEmpty()) {
            return found;
        }
        boolean hasQuestion = found.isDoubtful()
                || command.bidKind() != null && !found.question().isEmpty();
        return (hasQuestion ? found : new Assessment(List.of(), "Send it?", "Send it"))
                .after(new Doubt(DoubtKind.AMBIGUOUS_LINE, ambiguity));
    }

    private Assessment ofCommand(LongFunction<String> money) {
        LotInfo lot = lotOf(command, sale);
        if (command.bidKind() != null) {
            return isPossibleBid(lot) && refusal().isEmpty() ? ofBid(lot, money) : Assessment.CLEAR;
        }
        if (RemovalSentences.isUndoOfBid(command, sale)) {
            return asking(
                    DoubtKind.IRREVERSIBLE,
                    "A bid that is taken back cannot be restored.",
                    RemovalSentences.undoQuestion(command),
                    "Take it back");
        }
        if (mayChangeBill(command, sale)) {
            return new Assessment(
                    billedRow(lot)
                            .map(row -> CorrectionDoubts.aboutTakingAway(ledger, row))
                            .orElse(List.of()),
                    "Take it off the bill anyway?",
                    "Take it off");
        }
        return switch (command.action()) {
            case REMOVE_BIDS ->
                asking(
                        DoubtKind.IRREVERSIBLE,
                        RemovalSentences.FINAL,
                        RemovalSentences.question(command.paddle()),
                        "Remove the bids");
            case PADDLE -> ofNaming();
            case SOLD, ACCEPT -> ofSaleBelowReserve(lot, money);
            case WITHDRAW -> ofWithdrawal(lot);
            case END -> ofEnd();
            default -> Assessment.CLEAR;
        };
    }

    private static Assessment asking(DoubtKind kind, String sentence, String question, String action) {
        return new Assessment(List.of(new Doubt(kind, sentence)), question, action);
    }

    // ---------------------------------------------------------------- Bids

    /** The sale rejects any other bid and says why, so it needs no question. */
    private boolean isPossibleBid(LotInfo lot) {
        if (lot == null || !lot.isOpen() || command.paddle() == 0) {
            return false;
        }
        return switch (command.bidKind()) {
            case BID -> !lot.hasFixedPrice();
            case MAXIMUM -> !lot.hasFixedPrice() && sale.takesMaximums();
            case BUY_NOW ->
                Long.valueOf(command.amountCents()).equals(lot.amounts().buyNowCents());
        };
    }

    private boolean isBelowAsking(LotInfo lot) {
        return sale.way() == SaleWay.LIVE
                && command.bidKind() == BidKind.BID
                && isPossibleBid(lot)
                && command.amountCents() < lot.minimumCents()
                && command.amountCents() > (lot.bids() == 0 ? 0 : lot.priceCents());
    }

    private Assessment ofBid(LotInfo lot, LongFunction<String> money) {
        List<Doubt> doubts = new ArrayList<>();
        aboutAmount(lot, money).ifPresent(doubts::add);
        int paddle = command.paddle();
        String name = guests.getOrDefault(paddle, "");
        if (nameInSale().isEmpty() && lot.seller() != null && Names.isSame(lot.seller(), name)) {
            doubts.add(new Doubt(DoubtKind.SELLER_BUYS, name + " (" + paddle + ") is the seller of this lot."));
        }
        blockedGuests()
                .forEach(guest -> doubts.add(new Doubt(DoubtKind.BLOCKED_GUEST, guest.label() + " is blocked.")));
        if (isStranger(paddle)) {
            doubts.add(new Doubt(DoubtKind.UNKNOWN_PADDLE, "Paddle " + paddle + " was never handed out."));
        }
        String noun =
                switch (command.bidKind()) {
                    case BID -> "bid";
                    case MAXIMUM -> "maximum";
                    case BUY_NOW -> "purchase";
                };
        String question = "Record " + (command.bidKind() == BidKind.BID ? "" : "a " + noun + " of ")
                + money.apply(command.amountCents()) + " by paddle " + paddle + " on lot " + lot.lot() + "?";
        return new Assessment(doubts, question, "Record the " + noun);
    }

    private Optional<Doubt> aboutAmount(LotInfo lot, LongFunction<String> money) {
        String amount = money.apply(command.amountCents());
        String asking = money.apply(lot.minimumCents());
        if (command.bidKind() == BidKind.BUY_NOW) {
            return Optional.of(new Doubt(
                            DoubtKind.IRREVERSIBLE, "This sells the lot at once, and 'undo' cannot take it back."))
                    .filter(any -> !lot.hasFixedPrice());
        }
        if (isBelowAsking(lot)) {
            return Optional.of(
                    lot.bids() == 0
                            ? new Doubt(
                                    DoubtKind.BELOW_START_PRICE,
                                    amount + " is below the start price of " + asking + ".")
                            : new Doubt(
                                    DoubtKind.BELOW_INCREMENT,
                                    amount + " is below the asking price of " + asking + "."));
        }
        // A guest's maximum reflects what the lot is worth, however low it starts.
        SaleLot listed = command.bidKind() == BidKind.MAXIMUM ? sale.listed(lot.lot()) : null;
        long usualCents =
                Math.max(lot.minimumCents(), listed == null ? 0 : Math.max(listed.reserveCents(), listed.valueCents()));
        return lot.priceCents() > 0 && command.amountCents() >= CorrectionDoubts.EXTRA_ZERO * usualCents
                ? Optional.of(new Doubt(
                        DoubtKind.TENFOLD_PRICE, amount + " is at least ten times the asking price of " + asking + "."))
                : Optional.empty();
    }

    /**
     * Returns true if paddles were handed out, but not this one. A paddle that has bid before is known. Bidders who
     * join with a client get their paddles by themselves, which says nothing about the paddles in the room.
     */
    private boolean isStranger(int paddle) {
        boolean known = guests.containsKey(paddle)
                || sale.bidders().stream().anyMatch(one -> one.paddle() == paddle)
                || ledger.checkedIn().stream().anyMatch(one -> one.paddle() == paddle);
        Set<Integer> ofClients = new HashSet<>();
        boolean namedInTheRoom = false;
        for (BidderInfo one : sale.bidders()) {
            if (Participant.isInTheRoom(Uid.parseHex(one.uid()))) {
                namedInTheRoom |= !one.name().isEmpty();
            } else {
                ofClients.add(one.paddle());
            }
        }
        return !known && (namedInTheRoom || !ofClients.containsAll(guests.keySet()));
    }

    private Optional<String> nameInSale() {
        return sale.bidders().stream()
                .filter(one -> one.paddle() == command.paddle() && !one.name().isEmpty())
                .map(BidderInfo::name)
                .findFirst();
    }

    // ---------------------------------------------------------------- Other commands

    /** A stray word after a paddle reads as a name, so a name is not replaced without a question. */
    private Assessment ofNaming() {
        return nameInSale()
                .or(() -> Optional.ofNullable(guests.get(command.paddle())))
                .filter(name -> !name.isEmpty() && !Names.isSame(name, command.text()))
                .map(name -> asking(
                        DoubtKind.PADDLE_CHANGES_HANDS,
                        "Paddle " + command.paddle() + " belongs to " + name + ".",
                        "Give it the name '" + command.text() + "'?",
                        "Change the name"))
                .orElse(Assessment.CLEAR);
    }

    /** Returns the lot's row, or that of the last purchase which an undo would take back. */
    private Optional<ResultRow> billedRow(LotInfo lot) {
        return ledger.rows().stream()
                .filter(row -> row.saleId().equals(sale.saleId()) && row.isSold())
                .filter(row -> row.lot().split("/")[0].equals(lot.lot()))
                .filter(row -> command.paddle() == 0 || row.buyer().paddles().contains(command.paddle()))
                .reduce((earlier, later) -> later);
    }

    private boolean isHammerBelowReserve(LotInfo lot) {
        return command.action() == SaleAction.SOLD
                && sale.way() == SaleWay.LIVE
                && lot != null
                && lot.isOpen()
                && lot.bids() > 0
                && Boolean.FALSE.equals(lot.reserveMet());
    }

    private boolean isAcceptAtMaximum(LotInfo lot) {
        return command.action() == SaleAction.ACCEPT
                && lot != null
                && (lot.isOpen() || lot.phase() == LotPhase.PASSED)
                && sale.secrets().acceptPrices().containsKey(lot.lot());
    }

    private Assessment ofSaleBelowReserve(LotInfo unnamed, LongFunction<String> money) {
        boolean isHammer = isHammerBelowReserve(unnamed);
        if (!isHammer && !isAcceptAtMaximum(unnamed)) {
            return Assessment.CLEAR;
        }
        LotInfo lot = lotOf(command, sale.withGuestNames(guests));
        String sale =
                "Sell it to " + lot.who() + " for " + money.apply(confirmed().amountCents());
        return isHammer
                ? asking(
                        DoubtKind.BELOW_RESERVE,
                        "The reserve of lot " + lot.lot() + " has not been reached.",
                        sale + " anyway?",
                        "Sell below the reserve")
                : asking(
                        DoubtKind.SELLS_AT_MAXIMUM,
                        "The highest bid on lot " + lot.lot() + " is " + money.apply(lot.priceCents())
                                + ", but the bidder's maximum counts.",
                        sale + "?",
                        "Sell the lot");
    }

    private Assessment ofWithdrawal(LotInfo lot) {
        return lot == null
                        || !lot.hasFixedPrice()
                        || lot.phase().isOver()
                        || lot.fixedPrice().sold() == 0
                ? Assessment.CLEAR
                : asking(
                        DoubtKind.PURCHASES_STAY,
                        "Lot " + lot.lot() + " has sold " + lot.fixedPrice().sold()
                                + ". Purchases stay on the bills until they are undone or voided.",
                        "Withdraw the lot?",
                        "Withdraw the lot");
    }

    /** The nodes refuse to end a sale with an open lot, so that case needs no question. */
    private Assessment ofEnd() {
        long waiting = sale.lots().stream()
                .filter(lot -> lot.phase() == LotPhase.WAITING)
                .count();
        return waiting == 0
                        || sale.phase() == SalePhase.FINISHED
                        || sale.lots().stream().anyMatch(LotInfo::isOpen)
                ? Assessment.CLEAR
                : asking(
                        DoubtKind.IRREVERSIBLE,
                        Plurals.count(waiting, "lot is", "lots are")
                                + " still waiting, and a sale that has ended cannot continue.",
                        "End the sale?",
                        "End the sale");
    }
}

package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.Plurals;

/**
 * A question that the terminal and the app ask a clerk before they send a command that is probably a slip.
 *
 * @param text full sentences, of which the last can be answered with yes or no
 * @param action a label for the button that answers yes
 * @param confirmed the command to send after a yes, which may differ from the one that was typed
 */
public record ClerkQuestion(String text, String action, SaleWord confirmed) {
    private static final int ASKING_PRICE_FACTOR = 10;

    /**
     * Returns the question to ask before this command, or an empty result if it can be sent at once.
     *
     * @param guests the names by paddle from elsewhere in the event: from the ledger or from another sale
     */
    public static Optional<ClerkQuestion> before(
            SaleWord command, SaleInfo sale, Map<Integer, String> guests, LongFunction<String> money) {
        LotInfo lot = command.lot().isEmpty() ? sale.inFront() : sale.lot(command.lot());
        boolean open = lot != null && lot.isOpen();
        if (command.bidKind() != null) {
            boolean possible = open
                    && (lot.hasFixedPrice()
                            ? command.bidKind() == BidKind.BUY_NOW
                            : command.bidKind() == BidKind.BID || sale.takesMaximums());
            return possible && command.paddle() != 0 ? beforeBid(command, lot, sale, guests, money) : Optional.empty();
        }
        if (command.action() == SaleAction.REMOVE_BIDS) {
            return Optional.of(
                    new ClerkQuestion(RemovalSentences.question(command.paddle()), "Remove the bids", command));
        }
        if (RemovalSentences.isUndoOfBid(command, sale)) {
            return Optional.of(new ClerkQuestion(RemovalSentences.undoQuestion(command), "Take it back", command));
        }
        if (command.action() == SaleAction.PADDLE) {
            return beforeRenaming(command, sale, guests);
        }
        if (command.action() == SaleAction.SOLD && open && sale.way() == SaleWay.LIVE) {
            return beforeHammer(lot, money);
        }
        if (command.action() == SaleAction.ACCEPT && lot != null) {
            return beforeAccept(lot, sale, money);
        }
        if (command.action() == SaleAction.WITHDRAW
                && lot != null
                && lot.hasFixedPrice()
                && !lot.phase().isOver()) {
            return Optional.of(lot.fixedPrice().sold())
                    .filter(sold -> sold > 0)
                    .map(sold -> new ClerkQuestion(
                            "Lot " + lot.lot() + " has sold " + sold
                                    + ". Purchases stay on the bills until they are undone or voided. Withdraw the lot?",
                            "Withdraw the lot",
                            command));
        }
        return command.action() == SaleAction.END ? beforeEnd(command, sale) : Optional.empty();
    }

    /**
     * Returns the question to ask before a typed command.
     *
     * @param doubt sentences that say how an ambiguous line was read, or an empty string
     */
    public static Optional<ClerkQuestion> before(
            SaleWord command, String doubt, SaleInfo sale, Map<Integer, String> guests, LongFunction<String> money) {
        Optional<ClerkQuestion> question = before(command, sale, guests, money);
        if (doubt.isEmpty()) {
            return question;
        }
        ClerkQuestion rest = question.orElseGet(() -> new ClerkQuestion("Send it?", "Send it", command));
        return Optional.of(new ClerkQuestion(doubt + " " + rest.text, rest.action, rest.confirmed));
    }

    /** A stray word after a paddle reads as a name, so a name is not replaced without a question. */
    private static Optional<ClerkQuestion> beforeRenaming(SaleWord naming, SaleInfo sale, Map<Integer, String> guests) {
        return sale.bidders().stream()
                .filter(one -> one.paddle() == naming.paddle() && !one.name().isEmpty())
                .map(BidderInfo::name)
                .findFirst()
                .or(() -> Optional.ofNullable(guests.get(naming.paddle())))
                .filter(name -> !name.isEmpty() && !Names.isSame(name, naming.text()))
                .map(name -> new ClerkQuestion(
                        "Paddle " + naming.paddle() + " belongs to " + name + ". Give it the name '" + naming.text()
                                + "'?",
                        "Change the name",
                        naming));
    }

    /** The answer names the price, so that the lot does not sell at another if the maximum changes meanwhile. */
    private static Optional<ClerkQuestion> beforeAccept(LotInfo lot, SaleInfo sale, LongFunction<String> money) {
        Long cents = sale.secrets().acceptPrices().get(lot.lot());
        if (cents == null || !lot.isOpen() && lot.phase() != LotPhase.PASSED) {
            return Optional.empty();
        }
        String text = "The highest bid on lot " + lot.lot() + " is " + money.apply(lot.priceCents())
                + ", but the bidder's maximum counts. Sell it to " + lot.who() + " for " + money.apply(cents) + "?";
        return Optional.of(new ClerkQuestion(text, "Sell the lot", SaleWord.accept(lot.lot(), cents)));
    }

    private static Optional<ClerkQuestion> beforeBid(
            SaleWord bid, LotInfo lot, SaleInfo sale, Map<Integer, String> guests, LongFunction<String> money) {
        List<String> doubts = new ArrayList<>();
        boolean hasAskingPrice = lot.priceCents() > 0;
        if (bid.bidKind() == BidKind.BUY_NOW) {
            if (!Long.valueOf(bid.amountCents()).equals(lot.amounts().buyNowCents())) {
                return Optional.empty(); // The sale rejects it and says why.
            }
            if (!lot.hasFixedPrice()) {
                doubts.add("This sells the lot at once, and 'undo' cannot take it back.");
            }
        } else if (hasAskingPrice && bid.amountCents() >= ASKING_PRICE_FACTOR * lot.minimumCents()) {
            doubts.add(money.apply(bid.amountCents()) + " is at least ten times the asking price of "
                    + money.apply(lot.minimumCents()) + ".");
        }
        String name = guests.getOrDefault(bid.paddle(), "");
        boolean namedInSale = sale.bidders().stream()
                .anyMatch(one -> one.paddle() == bid.paddle() && !one.name().isEmpty());
        if (!namedInSale && lot.seller() != null && Names.isSame(lot.seller(), name)) {
            doubts.add(name + " (" + bid.paddle() + ") is the seller of this lot.");
        }
        if (isStranger(bid.paddle(), sale, guests.keySet())) {
            doubts.add("Paddle " + bid.paddle() + " was never handed out.");
        }
        String noun =
                switch (bid.bidKind()) {
                    case BID -> "bid";
                    case MAXIMUM -> "maximum";
                    case BUY_NOW -> "purchase";
                };
        String text = String.join(" ", doubts) + " Record " + (bid.bidKind() == BidKind.BID ? "" : "a " + noun + " of ")
                + money.apply(bid.amountCents()) + " by paddle " + bid.paddle() + " on lot " + lot.lot() + "?";
        return doubts.isEmpty() ? Optional.empty() : Optional.of(new ClerkQuestion(text, "Record the " + noun, bid));
    }

    /**
     * Returns true if paddles were handed out, but not this one. A paddle that has bid before is known. Bidders who
     * join with a client get their paddles by themselves, which says nothing about the paddles in the room.
     */
    private static boolean isStranger(int paddle, SaleInfo sale, Set<Integer> guests) {
        boolean known = guests.contains(paddle) || sale.bidders().stream().anyMatch(one -> one.paddle() == paddle);
        Set<Integer> ofClients = new HashSet<>();
        boolean namedInTheRoom = false;
        for (BidderInfo one : sale.bidders()) {
            if (Participant.isInTheRoom(Uid.parseHex(one.uid()))) {
                namedInTheRoom |= !one.name().isEmpty();
            } else {
                ofClients.add(one.paddle());
            }
        }
        return !known && (namedInTheRoom || !ofClients.containsAll(guests));
    }

    private static Optional<ClerkQuestion> beforeHammer(LotInfo lot, LongFunction<String> money) {
        if (lot.bids() == 0 || !Boolean.FALSE.equals(lot.reserveMet())) {
            return Optional.empty();
        }
        String text = "The reserve of lot " + lot.lot() + " has not been reached. Sell it to " + lot.who() + " for "
                + money.apply(lot.priceCents()) + " anyway?";
        return Optional.of(
                new ClerkQuestion(text, "Sell below the reserve", SaleWord.accept(lot.lot(), lot.priceCents())));
    }

    /** The nodes refuse to end a sale with an open lot, so that case needs no question. */
    private static Optional<ClerkQuestion> beforeEnd(SaleWord end, SaleInfo sale) {
        long waiting = sale.lots().stream()
                .filter(lot -> lot.phase() == LotPhase.WAITING)
                .count();
        if (waiting == 0
                || sale.phase() == SalePhase.FINISHED
                || sale.lots().stream().anyMatch(LotInfo::isOpen)) {
            return Optional.empty();
        }
        String text = Plurals.count(waiting, "lot is", "lots are")
                + " still waiting, and a sale that has ended cannot continue. End the sale?";
        return Optional.of(new ClerkQuestion(text, "End the sale", end));
    }
}

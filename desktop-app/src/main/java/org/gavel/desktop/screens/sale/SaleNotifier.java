package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionEvent;

/** Decides which changes of a sale the user is notified of, and words the notifications. */
final class SaleNotifier {
    /** The user is notified when this many lots remain before a starred lot. */
    private static final int SOON_LOTS = 2;

    private final SaleModel sale;
    private final List<SaleNotification> notifications = new ArrayList<>();
    /** The starred lots that were announced as coming up. */
    private final Set<String> announced = new HashSet<>();

    SaleNotifier(SaleModel sale) {
        this.sale = sale;
    }

    /** Adds the notifications about the changes since the sale had these rows. */
    void compareWith(List<LotRow> before) {
        Map<String, LotRow> former = new HashMap<>();
        before.forEach(row -> former.put(row.number(), row));
        Map<Mine, List<LotRow>> changed = new EnumMap<>(Mine.class);
        for (LotRow row : sale.rows()) {
            LotRow was = former.get(row.number());
            if (was == row || was == null) {
                continue;
            }
            if (sale.purchases(row.lot()).size() < sale.purchases(was.lot()).size()) {
                add(
                        row.number(),
                        "Your purchase was undone: " + row.name(),
                        "A clerk has taken it off your bill.",
                        false);
            } else if (was.mine() == Mine.WON
                    || was.mine().isHighBidder()
                            && row.lot().isOpen()
                            && row.lot().priceCents() < was.lot().priceCents()) {
                notifyUndone(row, was);
            } else if (was.mine() == Mine.OUTBID
                    && row.mine().isHighBidder()
                    && row.lot().priceCents() <= was.lot().priceCents()) {
                notifyLeading("You are the high bidder again: ", row);
            } else if (row.mine() != was.mine()) {
                changed.computeIfAbsent(row.mine(), mine -> new ArrayList<>()).add(row);
            }
            if (row.starred()
                    && row.lot().isOpen()
                    && was.lot().phase() == LotPhase.WAITING
                    && !row.mine().isHighBidder()) {
                add(
                        row.number(),
                        "Lot " + row.number() + " is open",
                        row.lot().title() + ", from "
                                + sale.money().format(row.lot().minimumCents()),
                        false);
            }
        }
        addNotifications(
                changed.get(Mine.WON),
                "You won ",
                row -> "Sold to you for " + sale.money().format(row.lot().priceCents())
                        + (sale.info().premiumPermille() == 0
                                ? ""
                                : " (" + sale.money().format(sale.toPay(row.lot())) + " with the premium)"),
                false);
        addNotifications(
                changed.get(Mine.OUTBID),
                "Outbid on ",
                row -> sale.names().highBidder(row.lot()) + " bid "
                        + sale.money().format(row.lot().priceCents()) + ". Min bid is now "
                        + sale.money().format(row.lot().minimumCents()),
                true);
        addNotifications(
                changed.get(Mine.LOST),
                "You did not win ",
                row -> row.lot().isSold()
                        ? "Sold to " + sale.names().highBidder(row.lot()) + " for "
                                + sale.money().format(row.lot().priceCents())
                        : "The lot was " + row.lot().phase().word(),
                false);
        notifyUpcoming();
    }

    private void notifyLeading(String what, LotRow row) {
        add(
                row.number(),
                what + row.name(),
                "A clerk has taken back other bids. Yours stands at "
                        + sale.money().format(row.lot().priceCents()),
                false);
    }

    /** Notifies the user that a win or a high bid was undone, or that the bids which had driven it up are gone. */
    private void notifyUndone(LotRow row, LotRow was) {
        Optional<AuctionEvent> cause = sale.events().accepted().stream()
                .filter(event ->
                        event.action() == SaleAction.REMOVE_BIDS && was.lot().isOpen()
                                || event.action() == SaleAction.UNDO
                                        && SaleLot.key(event.outcome().lot())
                                                .equals(SaleLot.key(row.lot().lot())))
                .findFirst();
        if (row.mine().isHighBidder()
                && cause.filter(event -> event.action() == SaleAction.REMOVE_BIDS)
                        .isPresent()) {
            notifyLeading("The price has fallen: ", row);
            return;
        }
        String why = cause.map(event -> event.outcome().reason()).orElse(null);
        add(
                row.number(),
                (was.mine() == Mine.WON ? "Reopened: " : "Your bid was undone: ") + row.name(),
                (why == null ? "" : "Reason: " + why + ". ")
                        + (row.lot().bids() == 0
                                ? ""
                                : row.mine().isHighBidder()
                                        ? "You are the high bidder. "
                                        : "The high bidder is " + sale.names().highBidder(row.lot()) + ". ")
                        + "Min bid is " + sale.money().format(row.lot().minimumCents()),
                true);
    }

    /** Adds one notification for all these lots, because many lots can end at the same moment. */
    private void addNotifications(List<LotRow> which, String what, Function<LotRow, String> sentence, boolean outbid) {
        if (which == null) {
            return;
        }
        if (which.size() == 1) {
            add(which.get(0).number(), what + which.get(0).name(), sentence.apply(which.get(0)), outbid);
        } else {
            add(
                    "",
                    what + which.size() + " lots",
                    String.join(", ", which.stream().map(LotRow::number).toList()),
                    outbid);
        }
    }

    private void notifyUpcoming() {
        if (sale.info().position().front() == null || sale.info().way() == SaleWay.SILENT) {
            return;
        }
        sale.rows().stream()
                .filter(row -> row.lot().phase() == LotPhase.WAITING)
                .limit(SOON_LOTS + 1L)
                .skip(SOON_LOTS)
                .filter(LotRow::starred)
                .filter(row -> announced.add(row.number()))
                .forEach(row ->
                        add(row.number(), "Coming up: " + row.name(), SOON_LOTS + " lots come before it", false));
    }

    private void add(String lot, String title, String text, boolean outbid) {
        notifications.add(new SaleNotification(sale.id(), lot, title, text, outbid));
    }

    /** Returns and clears the notifications since the last call. */
    List<SaleNotification> take() {
        List<SaleNotification> all = List.copyOf(notifications);
        notifications.clear();
        return all;
    }
}

package org.gavel.desktop.screens.overview;

import java.util.List;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.Protection;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;

/**
 * One of the five steps that prepare an event. Whether it is done follows from the event's state alone.
 *
 * @param button the text of its button, or an empty string if there is nothing left to do
 */
record ReadyStep(Kind kind, boolean done, String detail, String button) {
    /** The Overview shows the steps of one stage at a time. */
    enum Stage {
        PREPARATION("Get ready"),
        EVENING("The evening");

        private final String title;

        Stage(String title) {
            this.title = title;
        }

        /** The evening begins with the first sale. A paused event may not even know its prepared sales. */
        static Stage of(List<SaleSummary> sales) {
            boolean begun = sales.stream()
                    .anyMatch(sale -> sale.state() == BiddingState.ENDED
                            || sale.state() != BiddingState.NOT_STARTED
                                    && sale.details().isPresent());
            return begun ? EVENING : PREPARATION;
        }

        String title() {
            return title;
        }

        Stage other() {
            return this == EVENING ? PREPARATION : EVENING;
        }
    }

    /** The steps of both stages, in their order. */
    enum Kind {
        LOTS("Add lots and photos"),
        COMPUTERS("Connect the computers"),
        PHONE("Test with a phone"),
        CARDS("Print cards"),
        BIDDING("Start bidding"),
        SELLING("Sell the lots"),
        PAYMENTS("Collect the payments"),
        RESULTS("Save the results"),
        RETURN("Return the computers"),
        ERASE("Erase the names");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    static List<ReadyStep> of(EventStatus event, List<SaleSummary> sales, WebDirectory directory) {
        boolean reached = directory.isReachedByPhone();
        boolean printed = directory.urls().contains(directory.event().get(EventField.PRINTED_URL));
        return List.of(
                lots(sales, directory),
                computers(event),
                new ReadyStep(
                        Kind.PHONE,
                        reached,
                        reached ? "A phone has reached this event" : "Scan the code with your own phone",
                        reached ? "" : "Show the code…"),
                new ReadyStep(Kind.CARDS, printed, "Paddle cards, lot cards and the poster", "Print cards…"),
                bidding(sales));
    }

    private static ReadyStep lots(List<SaleSummary> sales, WebDirectory directory) {
        int lots = sales.stream().mapToInt(sale -> sale.lots().size()).sum();
        if (sales.stream().anyMatch(sale -> sale.details().isEmpty())) {
            return new ReadyStep(Kind.LOTS, true, Plurals.count(sales.size(), "sale"), "");
        } else if (lots == 0) {
            return sales.isEmpty()
                    ? new ReadyStep(Kind.LOTS, false, "Type them in, or drop your spreadsheet here", "Add a sale…")
                    : new ReadyStep(Kind.LOTS, false, "Your sale has no lots yet", "Add lots…");
        }
        long photos = sales.stream()
                .mapToLong(sale -> pictured(sale, directory).size())
                .sum();
        String detail = photos == 0 ? "no photos yet" : photos == lots ? "all with photos" : photos + " with photos";
        return new ReadyStep(
                Kind.LOTS,
                true,
                Plurals.count(lots, "lot") + ", " + detail,
                BiddingState.of(sales) == BiddingState.ENDED ? "" : "Add photos…");
    }

    /** Returns the numbers of the sale's lots that have a photo. */
    private static List<String> pictured(SaleSummary sale, WebDirectory directory) {
        return sale.lots().stream()
                .map(LotInfo::lot)
                .filter(directory.pictures(sale.id())::containsKey)
                .toList();
    }

    private static ReadyStep computers(EventStatus event) {
        long connected = event.health().stream()
                .flatMap(health -> health.computers().stream())
                .filter(EventHealth.Row::connected)
                .count();
        boolean done = event.protection().level() == Protection.Level.PROTECTED;
        String detail = connected >= Protection.COMPUTERS_MIN
                ? connected + " computers are connected"
                : "Optional: with " + Protection.COMPUTERS_MIN + ", any one may fail";
        return new ReadyStep(Kind.COMPUTERS, done, detail, done ? "" : "Add a computer…");
    }

    private static ReadyStep bidding(List<SaleSummary> sales) {
        List<SaleSummary> ready = sales.stream().filter(SaleSummary::isReady).toList();
        boolean begun = sales.stream().anyMatch(sale -> sale.state() != BiddingState.NOT_STARTED);
        if (ready.isEmpty()) {
            String state =
                    switch (BiddingState.of(sales)) {
                        case UNKNOWN -> "This computer cannot tell whether bidding is open";
                        case OPEN -> "Bidding is open";
                        case PAUSED -> "Bidding is paused";
                        case NOT_STARTED, ENDED -> "Bidding has ended";
                    };
            return new ReadyStep(Kind.BIDDING, begun, begun ? state : "Nobody can bid until you start a sale", "");
        }
        String detail = begun ? Plurals.count(ready.size(), "sale") + " still to start" : "Opens a sale to your guests";
        return new ReadyStep(Kind.BIDDING, begun, detail, "Start bidding…");
    }
}

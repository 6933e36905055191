package org.gavel.desktop.screens.auctions;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;

/** The start form: what was understood of each field or what is wrong with it, and the request once nothing is. An empty price means the catalogue's. */
final class StartModel {
    /** Proposed when the form opens. */
    static final String DURATION = "5m";
    /** An auction needs an auctioneer and two followers. */
    private static final int NODES_MIN = 3;
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final DateTimeFormatter LATER = DateTimeFormatter.ofPattern("EEE d MMM, HH:mm", Locale.ENGLISH);

    private final AppClock clock;
    private ItemInfo item;
    private String duration = DURATION;
    private String startPrice = "";
    private String reserve = "";
    private boolean mine;

    StartModel(AppClock clock) {
        this.clock = clock;
    }

    void item(ItemInfo newItem) {
        item = newItem;
    }

    void duration(String text) {
        duration = text.strip();
    }

    void startPrice(String text) {
        startPrice = text.strip();
    }

    void reserve(String text) {
        reserve = text.strip();
    }

    /** @param isMine the person sells it, and so cannot bid; else the house does */
    void mine(boolean isMine) {
        mine = isMine;
    }

    private MoneyFormat money() {
        return item == null ? MoneyFormat.PLAIN : MoneyFormat.of(item);
    }

    ItemInfo item() {
        return item;
    }

    /** Returns the item's description, or an empty string. */
    String itemUnderstood() {
        return item == null ? "" : item.description() == null ? "" : PlainText.joined(item.description());
    }

    String itemComplaint() {
        return item == null ? "Choose an item" : "";
    }

    private long durationMs() {
        return Durations.parseAuction(duration, clock.now());
    }

    String durationComplaint() {
        try {
            durationMs();
            return "";
        } catch (IllegalArgumentException e) {
            return duration.isEmpty() ? "Enter a duration such as 90s, 5m, 1h or until 20:30" : e.getMessage();
        }
    }

    /** '10:00 long, until about 20:42'. */
    String durationUnderstood() {
        ZonedDateTime now = clock.now();
        ZonedDateTime end = now.plus(Duration.ofMillis(durationMs()));
        return Durations.clock(durationMs()) + ", ends at " + end.format(end.toLocalDate().equals(now.toLocalDate()) ? TODAY : LATER);
    }

    String startPriceComplaint() {
        return complaint(startPrice);
    }

    String startPriceUnderstood() {
        return startPrice.isEmpty() ? item == null ? "" : money().format(item.startPriceCents()) + " (from the catalogue)" : money().format(money().parse(startPrice));
    }

    String reserveComplaint() {
        String complaint = complaint(reserve);
        if (!complaint.isEmpty() || reserve.isEmpty()) {
            return complaint;
        }
        Long start = startPrice.isEmpty() ? item == null ? null : (Long) item.startPriceCents() : complaint(startPrice).isEmpty() ? (Long) money().parse(startPrice) : null;
        return start != null && money().parse(reserve) < start ? "The reserve must be at least the start price of " + money().format(start) : "";
    }

    /** Of the catalogue's it says only whether there is one: bidders may look on. */
    String reserveUnderstood() {
        return reserve.isEmpty() ? item == null ? "" : !item.hasReserve() ? "None" : "From the catalogue" : "Not sold below " + money().format(money().parse(reserve));
    }

    private String complaint(String amount) {
        try {
            if (!amount.isEmpty()) {
                money().parse(amount);
            }
            return "";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /** Says why the cluster has no room for another auction, or returns an empty string. The status may be null. */
    static String lackOfNodes(ClusterStatus status, boolean inEvent) {
        long idle = status == null ? NODES_MIN : status.nodes().stream().filter(node -> node.role() == Duty.IDLE && !node.isMissing()).count();
        if (inEvent || idle >= NODES_MIN) {
            return "";
        }
        boolean busy = status.nodes().stream().anyMatch(node -> node.auctionId() != null);
        return "An auction needs " + NODES_MIN + " idle nodes, but " + (idle == 0 ? "none is" : idle == 1 ? "only 1 is" : "only " + idle + " are") + " idle. "
            + (busy ? "End a running auction, or add nodes." : "Add nodes, unless some are still starting.");
    }

    boolean isComplete() {
        return itemComplaint().isEmpty() && durationComplaint().isEmpty() && startPriceComplaint().isEmpty() && reserveComplaint().isEmpty();
    }

    StartRequest request() {
        return new StartRequest(item.id(), durationMs(), null, startPrice.isEmpty() ? null : money().parse(startPrice), reserve.isEmpty() ? null : money().parse(reserve), !mine,
            Money.currencyIn(List.of(startPrice.isEmpty() ? reserve : startPrice)));
    }
}

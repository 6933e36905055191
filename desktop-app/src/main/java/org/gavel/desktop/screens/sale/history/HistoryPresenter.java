package org.gavel.desktop.screens.sale.history;

import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.HistoryList;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;

/** Fills the list of bids and the price chart of a detail panel from the history of the lot on show. */
public final class HistoryPresenter {
    private final Desk desk;
    private final HistoryList list;
    private final PriceChart chart;
    private SaleModel sale;
    private String lot;
    private ItemView item;
    private MoneyFormat money;
    private Map<Integer, String> guests;
    private HistoryFollower follower;
    private List<PriceStep> steps = List.of();
    private long endMs;

    public HistoryPresenter(Desk desk, HistoryList list, PriceChart chart) {
        this.desk = desk;
        this.list = list;
        this.chart = chart;
        list.setOnDetails(() -> new HistoryDialog(desk, sale, lot, money)
                .show(lot.isEmpty() ? item.about().title() : "lot " + lot));
    }

    /** @param number the lot's number, or an empty string in a single auction */
    public void show(SaleModel now, String number, ItemView view, MoneyFormat format) {
        boolean isOther = now != sale || !number.equals(lot);
        boolean isReworded = !format.equals(money) || !now.guestNames().equals(guests);
        sale = now;
        lot = number;
        item = view;
        money = format;
        guests = now.guestNames();
        if (isOther) {
            follower = new HistoryFollower(
                    () -> desk.house().histories(), HistoryQuery.of(sale.id(), lot), desk.ui(), this::fill);
        }
        if (isOther || isReworded) {
            fill();
        }
        boolean isOver = item.clock().equals(ItemView.Clock.ENDED);
        // Of an auction that the app does not follow, only the manager's report shows a change.
        follower.follow(
                List.of(sale.historyState(), item.price().bids(), isOver),
                desk.clock().elapsedMs());
        chart.show(steps, isOver ? endMs : desk.view().get().nowMs(), money);
    }

    public boolean hasChart() {
        return steps.size() > 1;
    }

    private void fill() {
        HistoryPage page = follower.page(sale.olderBids());
        List<HistoryRow> rows = HistoryRows.of(page, sale, money, HistoryQuery.USUAL_LIMIT);
        String gaps = follower.gaps(sale.olderBids());
        steps = HistoryRows.steps(page);
        endMs = HistoryRows.endMs(page).orElse(0);
        list.show(rows, page.hasEarlier() || rows.size() < page.lines().size(), gaps, gaps.isEmpty() ? whyEmpty() : "");
    }

    private String whyEmpty() {
        if (item.price().bids() == 0) {
            return "No bids yet";
        }
        return follower.isLoading() || !item.clock().equals(ItemView.Clock.ENDED)
                ? "Loading bids…"
                : "The bids were not recorded.";
    }
}

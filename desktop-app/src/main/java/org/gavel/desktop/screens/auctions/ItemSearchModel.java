package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.client.ItemApi;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/**
 * Holds one page of the available items and the user's choice among them. The manager does the searching, so the size
 * of the catalogue does not matter here.
 */
final class ItemSearchModel {
    static final int PAGE_SIZE = 50;
    /** A search is sent once the user has stopped typing for this long. */
    static final long DEBOUNCE_MS = 200;
    /** The page is read again this often, because other users and programs change the catalogue too. */
    static final long REFRESH_MS = 2_000;

    private final Supplier<ItemApi> house;
    private final Executor ui;
    private final LongSupplier clockMs;
    private Runnable onChange = () -> {};

    private String text = "";
    /** The position of the page that is shown. */
    private Position shown = Position.first("");
    /** The position that the user has asked for. It differs from the shown one until the answer arrives. */
    private Position wanted = shown;
    /** The latest answer, or null before the first one. */
    private AuctionList page;
    /** The only request whose answer counts, or null. */
    private CompletableFuture<AuctionList> pending;

    private long dueMs = Long.MIN_VALUE;
    /** An item that the user has just saved, which is listed first if it belongs on another page; or null. */
    private ItemInfo pinned;

    private List<Row> rows = List.of();
    private String selectedId = "";
    private String loadError = "";
    private String removalError = "";

    /** An item with the texts that the list shows for it. */
    record Row(ItemInfo item, String title, String price) {}

    /** A page's query, the number of items before the page, and the position of the previous page or null. */
    private record Position(ItemQuery query, int skipped, Position previous) {
        static Position first(String text) {
            return new Position(ItemQuery.of(text, PAGE_SIZE), 0, null);
        }
    }

    /**
     * @param ui runs the callbacks of answers on the thread that uses this model
     * @param clockMs the user's own time, which passes even while a simulation is paused
     */
    ItemSearchModel(Supplier<ItemApi> house, Executor ui, LongSupplier clockMs) {
        this.house = house;
        this.ui = ui;
        this.clockMs = clockMs;
    }

    void setOnChange(Runnable listener) {
        onChange = listener;
    }

    /**
     * Sends the request that is due, if there is one.
     *
     * @param overview the list that the feed polls, or null; its first items are shown until the first answer arrives
     */
    void tick(AuctionList overview) {
        if (page == null && overview != null && text.isEmpty()) {
            List<ItemInfo> first = overview.items().stream().limit(PAGE_SIZE).toList();
            page = new AuctionList(first, List.of(), null, null, null, null, overview.catalogue(), null);
            changed();
        }
        if (pending == null && clockMs.getAsLong() >= dueMs) {
            load(wanted);
        }
    }

    /** Returns to the state of a fresh form, and ignores the answer that is in flight. */
    void clear() {
        text = "";
        shown = Position.first("");
        wanted = shown;
        page = null;
        pending = null;
        dueMs = Long.MIN_VALUE;
        pinned = null;
        selectedId = "";
        loadError = "";
        removalError = "";
        changed();
    }

    void search(String typed) {
        text = typed;
        Position position = Position.first(typed.substring(0, Math.min(typed.length(), ItemQuery.TEXT_CHARS_MAX)));
        if (!position.query().text().equals(wanted.query().text())) {
            wanted = position;
            pending = null;
            dueMs = clockMs.getAsLong() + DEBOUNCE_MS;
        }
    }

    void nextPage() {
        if (hasNext() && wanted.equals(shown)) {
            load(new Position(
                    shown.query().after(page.next()),
                    shown.skipped() + page.items().size(),
                    shown));
        }
    }

    void previousPage() {
        if (hasPrevious() && wanted.equals(shown)) {
            load(shown.previous());
        }
    }

    private void load(Position position) {
        wanted = position;
        CompletableFuture<AuctionList> request = house.get().list(position.query());
        pending = request;
        request.whenCompleteAsync(
                (answer, failure) -> {
                    if (pending == request) {
                        onAnswer(answer, failure);
                    }
                },
                ui);
    }

    private void onAnswer(AuctionList answer, Throwable failure) {
        pending = null;
        dueMs = clockMs.getAsLong() + REFRESH_MS;
        loadError = failure == null ? "" : "Could not load the items: " + Failures.message(failure);
        if (failure == null && isExhausted(answer) && wanted.previous() != null) {
            load(wanted.previous());
        } else if (failure == null) {
            show(answer);
        }
        changed();
    }

    private void show(AuctionList answer) {
        boolean searched = !wanted.query().text().equals(shown.query().text());
        if (!wanted.equals(shown) || find(answer.items(), pinned == null ? "" : pinned.id()) >= 0) {
            pinned = null;
        }
        if (!wanted.equals(shown)) {
            removalError = "";
        }
        shown = wanted;
        page = answer;
        if (searched && !text.isBlank() && !answer.items().isEmpty() && find(answer.items(), selectedId) < 0) {
            selectedId = answer.items().get(0).id();
        }
    }

    /** The choice survives the item's absence, because a start that fails takes the item off the list for a while. */
    void select(String itemId) {
        selectedId = itemId;
        removalError = "";
        onChange.run();
    }

    void moveSelection(int step) {
        if (!rows.isEmpty()) {
            int index = Math.max(0, Math.min(rows.size() - 1, selectedIndex() + step));
            select(rows.get(index).item().id());
        }
    }

    /** Shows and selects an item that the user has added or edited. */
    void saved(ItemInfo item) {
        pinned = item;
        load(wanted);
        selectedId = item.id();
        removalError = "";
        changed();
    }

    void remove(ItemInfo item) {
        house.get()
                .removeItem(item.id())
                .whenCompleteAsync(
                        (done, failure) -> {
                            removalError =
                                    failure == null ? "" : "Could not remove the item: " + Failures.message(failure);
                            if (failure == null && pinned != null && pinned.id().equals(item.id())) {
                                pinned = null;
                            }
                            load(wanted);
                            changed();
                        },
                        ui);
    }

    private void changed() {
        List<ItemInfo> items = new ArrayList<>(page == null ? List.of() : page.items());
        if (pinned != null) {
            int index = find(items, pinned.id());
            if (index < 0) {
                items.add(0, pinned);
            } else {
                items.set(index, pinned);
            }
        }
        rows = items.stream().map(item -> row(item, items)).toList();
        onChange.run();
    }

    /** The IDs distinguish items with the same title. */
    private static Row row(ItemInfo item, List<ItemInfo> all) {
        boolean repeated =
                all.stream().anyMatch(other -> other != item && other.title().equals(item.title()));
        return new Row(
                item,
                PlainText.line(item.title()) + (repeated ? " · " + item.id() : ""),
                MoneyFormat.of(item).format(item.startPriceCents()));
    }

    private static int find(List<ItemInfo> items, String itemId) {
        return IntStream.range(0, items.size())
                .filter(index -> items.get(index).id().equals(itemId))
                .findFirst()
                .orElse(-1);
    }

    private static boolean isExhausted(AuctionList list) {
        return list.items().isEmpty() && !list.hasMore() && isAvailable(list);
    }

    private static boolean isAvailable(AuctionList list) {
        return list.catalogue() == null || list.catalogue().isAvailable();
    }

    String text() {
        return text;
    }

    List<Row> rows() {
        return rows;
    }

    /** Returns the row of the selected item, or -1 if it is not listed. */
    int selectedIndex() {
        return find(rows.stream().map(Row::item).toList(), selectedId);
    }

    Optional<ItemInfo> selected() {
        int index = selectedIndex();
        return index < 0 ? Optional.empty() : Optional.of(rows.get(index).item());
    }

    boolean hasNext() {
        return page != null && page.hasMore();
    }

    boolean hasPrevious() {
        return shown.previous() != null;
    }

    /** Says which items are shown. The manager does not count the matches, so only the last page knows the total. */
    String range() {
        if (page == null || page.items().isEmpty()) {
            return "";
        }
        if (!hasPrevious() && !hasNext()) {
            return Plurals.count(rows.size(), "item");
        }
        int last = shown.skipped() + page.items().size();
        return "Items " + (shown.skipped() + 1) + "–" + last + (hasNext() ? "" : " of " + last);
    }

    /** Returns whether the whole catalogue has nothing left to sell. */
    boolean isSoldOut() {
        return page != null
                && rows.isEmpty()
                && isExhausted(page)
                && shown.query().text().isEmpty();
    }

    /** Explains a list without rows. */
    String emptyMessage() {
        if (page == null) {
            return loadError.isEmpty() ? "Loading items…" : "";
        }
        if (!isAvailable(page)) {
            return page.catalogue().downSinceMs() > 0
                    ? "Items cannot be listed while the database is down."
                    : PlainText.line(page.catalogue().problem());
        }
        if (page.hasMore()) {
            return "This page has no valid items.";
        }
        return isSoldOut() ? "No items are left to sell." : "No items match your search.";
    }

    /** Returns why the last removal or search failed, or an empty string. */
    String trouble() {
        return PlainText.line(removalError.isEmpty() ? loadError : removalError);
    }

    /** Describes the invalid rows that an external catalogue has skipped, or returns an empty string. */
    String skipped() {
        CatalogueStatus status = page == null ? null : page.catalogue();
        List<String> invalid = status == null ? List.of() : status.invalidRows();
        if (invalid.isEmpty()) {
            return "";
        }
        String rowsSkipped = status.invalidRowCount() <= 1
                ? "Skipped 1 invalid database row: "
                : "Skipped " + status.invalidRowCount() + " invalid database rows, such as ";
        return rowsSkipped + PlainText.line(invalid.get(0));
    }
}

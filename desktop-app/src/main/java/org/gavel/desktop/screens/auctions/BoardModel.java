package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.sale.MyLots;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.StartResult;

/**
 * The list of all auctions and sales. It takes them from the manager's reports and decides which of them the app
 * follows. It uses no controls and is confined to one thread.
 */
final class BoardModel {
    /** The number of auctions that are followed event by event. The others show the manager's report. */
    static final int FOLLOWED_MAX = 32;
    /** The number of auctions that are kept after the manager has stopped listing them. */
    static final int KEPT_MAX = 256;

    private final String me;
    private final String myName;
    private final BiConsumer<String, AuctionListener> watch;
    /** The entries by auction ID, oldest first. */
    private final Map<String, BoardEntry> entries = new LinkedHashMap<>();

    private final Map<String, ItemInfo> items = new HashMap<>();
    /** The auctions that were started here and are not yet in the manager's report, which is up to a second old. */
    private final Map<String, AuctionInfo> justStarted = new HashMap<>();
    /** The items whose start was requested here and has not been answered. */
    private final Set<String> startsAwaited = new HashSet<>();

    private final Set<String> lapsed = new HashSet<>();
    private final List<SaleNotification> notifications = new ArrayList<>();
    private Predicate<String> cancelled = id -> false;
    private OwnAuctions own = new OwnAuctions(Preferences.defaults());
    private List<AuctionRow> rows = List.of();

    /**
     * @param me the user's bidder ID, as 16 hex digits
     * @param myName the user's name, or an empty string before the user has given one
     * @param watch follows an auction; its events may arrive on any thread
     */
    BoardModel(String me, String myName, BiConsumer<String, AuctionListener> watch) {
        this.me = me;
        this.myName = myName;
        this.watch = watch;
    }

    /** Takes in what has arrived since the last tick, and rebuilds the rows. */
    void tick(ClusterView view) {
        Map<String, AuctionInfo> listed = listed(view.market());
        listed.values().forEach(info -> list(info, view.market().atMs()));
        entries.values().forEach(entry -> {
            entry.absorb(view);
            if (entry.takeFirstBid()) {
                own.noteBid(entry.sale(), me);
            }
        });
        for (String id : List.copyOf(entries.keySet())) {
            if (entries.size() > KEPT_MAX
                    && !listed.containsKey(id)
                    && !entries.get(id).isFollowed()) {
                entries.remove(id);
            }
        }
        List<AuctionRow> next = new ArrayList<>();
        entries.forEach((id, entry) -> {
            if ((listed.containsKey(id) || entry.isOver()) && !isCancelled(id)) {
                next.add(entry.updateRow(items.get(entry.info().itemId()), view, notifications::add));
            }
        });
        next.sort(Comparator.comparing(AuctionRow::isOver).thenComparing(AuctionRow::auctionId));
        rows = List.copyOf(next);
    }

    private Map<String, AuctionInfo> listed(Market market) {
        Map<String, AuctionInfo> listed = new TreeMap<>();
        if (market.list() != null) {
            market.list().items().forEach(this::remember);
            market.list().auctions().forEach(info -> listed.put(info.auctionId(), info));
        }
        if (market.status() != null) {
            market.status().auctions().forEach(info -> listed.put(info.auctionId(), info));
        }
        justStarted.keySet().removeAll(listed.keySet());
        listed.putAll(justStarted);
        listed.values().removeIf(this::hasLapsed);
        return listed;
    }

    private boolean hasLapsed(AuctionInfo info) {
        boolean never = info.status() == AuctionStatus.LAPSED;
        if (never && lapsed.add(info.auctionId()) && startsAwaited.remove(info.itemId())) {
            notifications.add(new SaleNotification(
                    info.auctionId(),
                    "",
                    "Your auction of " + info.title() + " did not start",
                    "No bids were accepted and the item is available. Start the auction again.",
                    false));
        }
        return never;
    }

    /** A cluster that was restarted may reuse an ID. Another group is therefore another auction. */
    private void list(AuctionInfo info, long reportMs) {
        BoardEntry entry = entries.get(info.auctionId());
        if (entry == null || entry.info().group() != info.group()) {
            SaleModel sale = new SaleModel(me, info);
            own.restore(sale, me, myName);
            entry = new BoardEntry(sale);
            entries.put(info.auctionId(), entry);
        }
        entry.reported(info);
        if (entry.wantsFollowing(myName, reportMs)
                && entries.values().stream().filter(BoardEntry::isFollowed).count() < FOLLOWED_MAX) {
            watch.accept(info.auctionId(), entry.follow());
        }
    }

    /** Sets where the user's part in auctions is remembered, which outlives this model. */
    void rememberIn(OwnAuctions memory) {
        own = memory;
    }

    /** Sets which sales are cancelled. They have no row. */
    void cancelled(Predicate<String> saleIds) {
        cancelled = saleIds;
    }

    boolean isCancelled(String saleId) {
        return cancelled.test(saleId);
    }

    /** Keeps an item's details for the time when it is on auction and the catalogue does not list it. */
    void remember(ItemInfo item) {
        items.put(item.id(), item);
    }

    /** Notes that the user has asked for an auction of this item, and must be notified if it never begins. */
    void startAsked(String itemId) {
        startsAwaited.add(itemId);
    }

    /** Notes that the user has seen the answer to the request. */
    void startAnswered(String itemId) {
        startsAwaited.remove(itemId);
    }

    /** Lists an auction that the user has started, so that it is followed at once. */
    void started(StartResult result, String itemId) {
        own.noteStart(result);
        String title = items.containsKey(itemId) ? items.get(itemId).title() : itemId;
        justStarted.put(
                result.auctionId(),
                new AuctionInfo(
                        result.auctionId(),
                        result.group(),
                        itemId,
                        title,
                        AuctionStatus.RUNNING,
                        new AuctionInfo.Nodes(result.activeUid(), List.of(), null),
                        AuctionInfo.Bidding.UNREPORTED,
                        null,
                        null,
                        null));
    }

    /** Returns the running auctions and then the ended ones, each by ID. */
    List<AuctionRow> rows() {
        return rows;
    }

    Optional<AuctionRow> row(String auctionId) {
        return rows.stream().filter(row -> row.auctionId().equals(auctionId)).findFirst();
    }

    /** Returns the entry of an auction that has a row. */
    BoardEntry entry(String auctionId) {
        return entries.get(auctionId);
    }

    /** Returns the model of an auction or sale, or null if there is none with this ID. */
    SaleModel sale(String auctionId) {
        return entries.containsKey(auctionId) ? entry(auctionId).sale() : null;
    }

    /** Returns by ID the sales of many lots whose lots are known. */
    Map<String, SaleModel> sales() {
        return entries.values().stream()
                .map(BoardEntry::sale)
                .filter(sale -> sale.isKnown() && !sale.isSingleAuction())
                .collect(Collectors.toMap(SaleModel::id, sale -> sale));
    }

    /** Returns the ended sales whose end the app did not see. Only their nodes know what became of the lots. */
    List<String> salesToLookUp() {
        return rows.stream()
                .filter(row -> row.isOver() && row.sale())
                .map(AuctionRow::auctionId)
                .filter(id -> !sale(id).isOver() && !entry(id).isFollowed())
                .toList();
    }

    /** Takes the final state of a sale that was looked up. */
    void lookedUp(SaleInfo state, long nowMs) {
        Optional.ofNullable(sale(state.saleId())).ifPresent(sale -> sale.update(List.of(), state, nowMs));
    }

    /** Returns and clears the notifications of all auctions and sales since the last call. */
    List<SaleNotification> notifications() {
        List<SaleNotification> all = new ArrayList<>(notifications);
        notifications.clear();
        sales().values().forEach(sale -> all.addAll(sale.notifications()));
        return all;
    }

    /** Returns a summary such as "You won 2 for 165.00 · 2 running, 5 ended". */
    String summary() {
        long things = 0;
        // Amounts in different currencies are not added up.
        Map<MoneyFormat, Long> totals = new LinkedHashMap<>();
        for (AuctionRow row : rows) {
            MyLots lots = MyLots.of(sale(row.auctionId()));
            int won = row.sale() ? lots.won() : row.mine() == Mine.WON ? 1 : 0;
            if (won > 0) {
                things += won;
                totals.merge(row.money(), row.sale() ? lots.wonCents() : row.priceCents(), Long::sum);
            }
        }
        long over = rows.stream().filter(AuctionRow::isOver).count();
        String all = (rows.size() - over) + " running, " + over + " ended";
        String amounts = totals.entrySet().stream()
                .map(total -> total.getKey().format(total.getValue()))
                .collect(Collectors.joining(" and "));
        return things == 0 ? all : "You won " + things + " for " + amounts + " · " + all;
    }

    /** Returns the rows in the short form that other screens show. */
    List<BoardLine> lines() {
        return rows.stream().map(AuctionViews::line).toList();
    }
}

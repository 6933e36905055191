package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.screens.auctions.AuctionRow.Mine;
import org.gavel.desktop.screens.bidform.OwnBid;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;

/**
 * The board: what the INM says of all auctions, and, of those that run, what their own ordered events say, which is newer. Knows no control; used on
 * one thread.
 */
final class AuctionsModel {
    /** Auctions followed event by event; of more the INM's word, a second old, is shown. */
    static final int FOLLOWED_MAX = 32;
    /** Auctions remembered after their end. */
    static final int BOOKS_MAX = 256;

    private final String me;
    private final String myName;
    private final BoardRows board;
    private final BiConsumer<String, AuctionListener> watch;
    private final Map<String, AuctionInbox> inboxes = new LinkedHashMap<>();
    private final Map<String, BidLog> books = new LinkedHashMap<>();
    /** The number of each auction's group: the same name under another number is another auction, of nodes that were started again. */
    private final Map<String, Long> groups = new LinkedHashMap<>();
    /** Whose following broke off, and the age of the INM's word at that time: with the next word it is tried again. */
    private final Map<String, Long> brokenOff = new LinkedHashMap<>();
    private final Map<String, String> notices = new LinkedHashMap<>();
    /** Why an auction stands still that waits for machines. */
    private final Map<String, String> standstills = new HashMap<>();
    private final Map<String, Mine> before = new LinkedHashMap<>();
    private final Map<String, ItemInfo> items = new TreeMap<>();
    private final Map<String, String> itemIds = new HashMap<>();
    /** What has ended stays on the board, also where no manager remembers it any more; the oldest gives way. */
    private final Map<String, AuctionInfo> known = new LinkedHashMap<>();
    /** Started from here, and not yet on the manager's list, which is up to a second old. */
    private final Map<String, AuctionInfo> fresh = new HashMap<>();
    /** Looked up after their end, for what the person has won: no news. */
    private final Set<String> lookedUp = new HashSet<>();
    /** Items whose start was asked for here and neither granted nor refused yet. */
    private final Set<String> startsAwaited = new HashSet<>();
    private final Set<String> lapsed = new HashSet<>();
    /** The lots of each auction that was followed or looked up. */
    private final Map<String, SaleModel> sales = new LinkedHashMap<>();
    /** The user's bids in each auction as they were last read from or written to the preferences. */
    private final Map<String, List<OwnBid>> saved = new HashMap<>();
    private Predicate<String> cancelled = id -> false;
    private String storedBids = "";

    private List<AuctionRow> rows = List.of();
    private List<Happening> happenings = new ArrayList<>();

    /**
     * @param me     uid of the person at the window, 16 hex digits
     * @param myName what others see; empty while nobody has asked for it
     * @param watch  follows an auction; events may come on any thread
     */
    AuctionsModel(String me, String myName, BiConsumer<String, AuctionListener> watch) {
        this.me = me;
        this.myName = myName;
        board = new BoardRows(me);
        this.watch = watch;
    }

    /** Takes in what has come since the last tick, and makes the rows anew. */
    void tick(ClusterView view) {
        Market market = view.market();
        if (market.list() != null) {
            market.list().items().forEach(this::remember);
        }
        Map<String, AuctionInfo> infos = infos(market);
        fresh.keySet().removeAll(infos.keySet());
        infos.putAll(fresh);
        infos.values().removeIf(this::neverBegan);
        follow(infos, market.atMs());
        inboxes.forEach((id, inbox) -> absorb(id, inbox, view.nowMs(), market.atMs()));
        inboxes.keySet().removeAll(brokenOff.keySet());
        // The final state of the lots arrives after the closing event, and a tick may fall between the two.
        inboxes.entrySet().removeIf(one -> books.get(one.getKey()).isClosed() && (one.getValue().isDrained() || hasFinalState(one.getKey())));
        keepEnded(infos);
        infos.keySet().removeIf(cancelled);
        standstills.clear();
        infos.values().stream().filter(AuctionInfo::standsStill).forEach(info -> standstills.put(info.auctionId(), PlainText.line(info.notice())));
        infos.forEach((id, info) -> itemIds.put(id, info.itemId()));
        itemIds.keySet().retainAll(infos.keySet());
        List<AuctionRow> next = new ArrayList<>();
        infos.forEach((id, info) -> next.add(info.isSale() ? board.ofSale(info, sales.get(id), view) : board.row(info, sales.get(id), book(id), items.get(info.itemId()), view)));
        next.sort((a, b) -> a.isOver() != b.isOver() ? Boolean.compare(a.isOver(), b.isOver()) : a.auctionId().compareTo(b.auctionId()));
        rows = List.copyOf(next);
        rows.stream().filter(row -> !infos.get(row.auctionId()).isSale()).forEach(this::compare);
        rows.stream().filter(row -> sales.containsKey(row.auctionId())).forEach(row -> sales.get(row.auctionId()).clockStopped(row.state() != AuctionRow.State.RUNNING || row.paused()));
    }

    private boolean hasFinalState(String id) {
        return sales.containsKey(id) && sales.get(id).isOver();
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

    private static Map<String, AuctionInfo> infos(Market market) {
        Map<String, AuctionInfo> infos = new TreeMap<>();
        if (market.list() != null) {
            market.list().auctions().forEach(info -> infos.put(info.auctionId(), info));
        }
        if (market.status() != null) {
            market.status().auctions().forEach(info -> infos.put(info.auctionId(), info));
        }
        return infos;
    }

    /** It sells nothing and never will: nothing for a board. */
    private boolean neverBegan(AuctionInfo info) {
        boolean never = info.status() == AuctionStatus.LAPSED;
        if (never && lapsed.add(info.auctionId()) && startsAwaited.remove(info.itemId())) {
            happenings.add(new Happening(info.auctionId(), "Your auction of " + info.title() + " did not start", "No bids were accepted and the item is available. Start the auction again.", false));
        }
        return never;
    }

    private void keepEnded(Map<String, AuctionInfo> infos) {
        known.putAll(infos);
        int spare = known.size() - BOOKS_MAX;
        for (String id : List.copyOf(known.keySet())) {
            if (infos.containsKey(id)) {
                continue;
            }
            if (spare-- > 0) {
                known.remove(id);
                board.forget(id);
            } else if (BoardRows.isOver(known.get(id), books.get(id))) {
                infos.put(id, known.get(id));
            }
        }
    }

    private void follow(Map<String, AuctionInfo> infos, long marketMs) {
        brokenOff.values().removeIf(sinceMs -> marketMs > sinceMs);
        for (AuctionInfo info : infos.values()) {
            String id = info.auctionId();
            Long former = groups.put(id, info.group());
            if (former != null && former != info.group()) {
                inboxes.remove(id);
                forget(id);
                groups.put(id, info.group());
            }
            boolean open = !BoardRows.isOver(info, books.get(id));
            boolean involved = !open && !books.containsKey(id)
                && (info.leader() != null && !myName.isEmpty() && Names.isSame(info.leader(), myName) || !info.isSale() && !earlierBids(id).isEmpty());
            if (involved) {
                lookedUp.add(id);
            }
            if ((open || involved) && !inboxes.containsKey(id) && !brokenOff.containsKey(id) && inboxes.size() < FOLLOWED_MAX) {
                AuctionInbox inbox = new AuctionInbox(!info.isSale());
                inboxes.put(id, inbox);
                books.computeIfAbsent(id, this::newBook);
                watch.accept(id, inbox);
            }
        }
        Set<String> oldest = new LinkedHashSet<>(books.keySet());
        for (String id : oldest) {
            if (books.size() > BOOKS_MAX && !infos.containsKey(id) && !inboxes.containsKey(id)) {
                forget(id);
            }
        }
    }

    private BidLog newBook(String id) {
        BidLog book = new BidLog(me);
        book.restore(earlierBids(id), myName);
        saved.put(id, book.ownBids());
        return book;
    }

    private List<OwnBid> earlierBids(String id) {
        return StoredBids.of(storedBids, StoredBids.key(me, id, group(id)));
    }

    /**
     * Exchanges the user's own bids with the preferences.
     *
     * @param stored the text that the preferences hold; auctions that are followed from here on start with its bids
     * @return the text with the bids that have been accepted since the last call
     */
    String syncOwnBids(String stored) {
        storedBids = stored;
        books.forEach((id, book) -> {
            List<OwnBid> own = book.ownBids();
            if (!own.equals(saved.put(id, own)) && !own.isEmpty()) {
                storedBids = StoredBids.with(storedBids, StoredBids.key(me, id, group(id)), own);
            }
        });
        return storedBids;
    }

    private void forget(String id) {
        board.forget(id);
        saved.remove(id);
        groups.remove(id);
        books.remove(id);
        notices.remove(id);
        brokenOff.remove(id);
        before.remove(id);
        known.remove(id);
        lookedUp.remove(id);
        sales.remove(id);
    }

    private void absorb(String id, AuctionInbox inbox, long nowMs, long marketMs) {
        AuctionInbox.Mail mail = inbox.take();
        BidLog book = books.get(id);
        mail.events().forEach(event -> book.absorb(event, nowMs));
        if (mail.sale() != null || sales.containsKey(id)) {
            sales.computeIfAbsent(id, any -> inbox.seesAuctionAsSale() ? SaleModel.ofSingleAuction(me) : new SaleModel(me)).update(mail.events(), mail.sale(), nowMs);
            sales.get(id).ownBids(book.ownBids());
        }
        if (!mail.code().isEmpty()) {
            notices.put(id, mail.code().equals("resumed") ? "" : mail.notice());
        }
        if (mail.ended() && !book.isClosed()) {
            // Whoever asked a manager that did not know the auction yet was told that there is none, and a 'leave' by another program of the same person
            // ends this following, too: what is listed is followed all the same.
            brokenOff.put(id, marketMs);
            notices.remove(id);
        }
    }

    private void compare(AuctionRow row) {
        Mine was = before.put(row.auctionId(), row.mine());
        if (was == null || was == row.mine() || lookedUp.contains(row.auctionId())) {
            return;
        }
        String id = row.auctionId();
        switch (row.mine()) {
            case OUTBID -> happenings.add(new Happening(id, "Outbid on " + row.title(), row.leader() + " bid " + row.price()
                + (row.minimumCents() < 0 ? "" : ". Min bid is now " + row.terms().money().format(row.minimumCents())), true));
            case WON -> happenings.add(new Happening(id, "You won " + row.title(), "Sold to you for " + row.price(), false));
            case LOST, NOBODYS, CANCELLED -> happenings.add(new Happening(id, row.title() + " has ended", row.result(), false));
            case SOLD, UNSOLD -> happenings.add(new Happening(id, "Your auction of " + row.title() + " has ended", row.result(), false));
            default -> { }
        }
    }

    /** Running ones first, then by id. */
    List<AuctionRow> rows() {
        return rows;
    }

    Optional<AuctionRow> row(String auctionId) {
        return rows.stream().filter(row -> row.auctionId().equals(auctionId)).findFirst();
    }

    /** '2 running, 5 over · you won 2 for 165.00'. */
    String summary() {
        long over = rows.stream().filter(AuctionRow::isOver).count();
        List<AuctionRow> won = rows.stream().filter(row -> row.mine() == Mine.WON && !row.terms().sale()).toList();
        List<SaleModel> billed = sales().values().stream().filter(sale -> !isCancelled(sale.info().saleId())).toList();
        long things = won.size() + billed.stream().mapToLong(sale -> sale.mine().won()).sum();
        // Amounts in different currencies are not added up.
        Map<MoneyFormat, Long> totals = new LinkedHashMap<>();
        won.forEach(row -> totals.merge(row.terms().money(), row.priceCents(), Long::sum));
        billed.stream().filter(sale -> sale.mine().won() > 0).forEach(sale -> totals.merge(sale.money(), sale.mine().wonCents(), Long::sum));
        String all = (rows.size() - over) + " running, " + over + " ended";
        return things == 0 ? all
            : "You won " + things + " for " + totals.entrySet().stream().map(total -> total.getKey().format(total.getValue())).collect(Collectors.joining(" and ")) + " · " + all;
    }

    /** The same in a few words, for other screens. */
    List<BoardLine> lines(boolean stale) {
        return rows.stream().map(row -> line(row, stale)).toList();
    }

    private BoardLine line(AuctionRow row, boolean stale) {
        BoardLine.Tone tone = row.isOver() ? BoardLine.Tone.OVER : row.mine() == Mine.LEADING ? BoardLine.Tone.GOOD
            : row.mine() == Mine.OUTBID || row.mine() == Mine.TOO_LOW ? BoardLine.Tone.BAD : BoardLine.Tone.PLAIN;
        String waits = row.isOver() || stale ? "" : switch (row.state()) {
            case NO_QUORUM -> standstill(row.auctionId());
            case ELECTING -> row.auctionId() + " is electing a new auctioneer. Pending bids are resent in order.";
            case PAUSED -> row.auctionId() + " is paused" + (notice(row.auctionId()).isEmpty() ? "." : ": " + notice(row.auctionId()));
            case PENDING, PREPARED, RUNNING, CLOSED, FINISHED -> "";
        };
        return new BoardLine(row.auctionId(), row.title(), row.price(), bids(row), row.leader(), row.isOver() ? "" : row.terms().money().format(row.minimumCents()),
            row.remaining(), row.mine().words(), tone, waits, row.paused(), row.terms().money());
    }

    private static String bids(AuctionRow row) {
        return row.priceCents() < 0 ? "" : row.bids() + (row.bids() == 1 ? " bid" : " bids");
    }

    /** An own bid was answered: from now on no price is older than that. */
    void answered(String auctionId, BidResult result, long nowMs) {
        books.computeIfAbsent(auctionId, this::newBook).answered(result, timeMs(auctionId), nowMs);
        single(auctionId).ifPresent(single -> single.answered(result));
    }

    /** Returns an auction's own time, which stops during a pause. */
    long timeMs(String auctionId) {
        return book(auctionId).timeMsAt(row(auctionId).filter(row -> !row.isOver()).map(AuctionRow::leftMs).orElse(-1L));
    }

    MoneyFormat money(String auctionId) {
        return row(auctionId).map(row -> row.terms().money()).orElse(MoneyFormat.PLAIN);
    }

    /** An auction of this item was asked for from here: if it never begins, that will be told. */
    void startAsked(String itemId) {
        startsAwaited.add(itemId);
    }

    /** The person knows how that went. */
    void startAnswered(String itemId) {
        startsAwaited.remove(itemId);
    }

    /** It is followed at once. */
    void started(StartResult result, String itemId) {
        String title = items.containsKey(itemId) ? items.get(itemId).title() : itemId;
        fresh.put(result.auctionId(), new AuctionInfo(result.auctionId(), result.group(), itemId, title, "running", result.activeUid(), List.of(), 0, null, 0, 0, null));
    }

    /** What has happened since the last call. */
    List<Happening> happenings() {
        List<Happening> all = happenings;
        happenings = new ArrayList<>();
        return all;
    }

    /** The ordered events of an auction; an empty book if it is not followed. */
    BidLog book(String auctionId) {
        return books.getOrDefault(auctionId, new BidLog(me));
    }

    /** By id: those that have many lots. */
    Map<String, SaleModel> sales() {
        return sales.entrySet().stream().filter(one -> !one.getValue().isSingleAuction()).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns an auction of one item as a sale of one lot, or nothing until its nodes have sent it. */
    Optional<SaleModel> single(String auctionId) {
        return Optional.ofNullable(sales.get(auctionId)).filter(SaleModel::isSingleAuction);
    }

    /** Returns the ended sales whose end this window did not see. Only their nodes know what became of the lots. */
    List<String> salesToLookUp() {
        return rows.stream().filter(AuctionRow::isOver).map(AuctionRow::auctionId).filter(id -> known.get(id).isSale() && !hasFinalState(id) && !inboxes.containsKey(id)).toList();
    }

    /** Takes the final state of a sale that was looked up. */
    void lookedUp(SaleInfo sale, long nowMs) {
        sales.computeIfAbsent(sale.saleId(), id -> new SaleModel(me)).update(List.of(), sale, nowMs);
        sales.get(sale.saleId()).ownBids(earlierBids(sale.saleId()));
    }

    /** The number of its group; 0 while the auction is not known. */
    long group(String auctionId) {
        return groups.getOrDefault(auctionId, 0L);
    }

    /** What keeps the auction from going on, as its active or the client says; empty if nothing does. */
    String notice(String auctionId) {
        return notices.getOrDefault(auctionId, "");
    }

    /** Which machines the auction waits for, as a sentence without its point; empty if it waits for none. */
    String standstill(String auctionId) {
        return standstills.getOrDefault(auctionId, "");
    }

    /** An increment of the item; one unit of money while it is not known. */
    long incrementCents(String auctionId) {
        ItemInfo item = items.get(itemIds.getOrDefault(auctionId, ""));
        return single(auctionId).map(single -> single.info().terms()).map(terms -> terms.steps().above(0)).orElse(item != null ? item.incrementCents() : 100);
    }
}

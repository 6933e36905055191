package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RecentAuctions;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;

/**
 * Polls the directory, the list of auctions and the ledger, and publishes all changes at the end of each pass of the
 * event loop. It runs on the client's thread; only the getters of published state may be called from others.
 */
final class ClusterFollower {
    /** The pause between two requests for the directory, and for the list of auctions. */
    static final long POLL_MS = 500;
    /** The pause between two readings of the ledger, which all guests share. */
    static final long LEDGER_POLL_MS = 1_000;
    /**
     * A guest's first bid in a sale makes the next reading compute all bills again, on the thread that also relays
     * bids. The pause after such a reading grows with that work, so that a large event spends little time on it.
     */
    private static final long LEDGER_PAUSE_PER_GUEST_MS = 3;

    /**
     * Once there is a guest or a sale, the directory is read at least this often, so that phones soon leave a node that
     * is cut off.
     */
    static final long DIRECTORY_REST_MS = 2_000;

    /**
     * While nothing changes, everything is still read this often, in case this node has missed a change of the ring.
     */
    static final long REST_MS = 8_000;

    /** Slow answers lengthen these pauses by up to this factor. */
    private static final int STRETCH_MAX = 8;
    /** The directory's answers are small, and they show that the cluster is responding. */
    private static final int DIRECTORY_STRETCH_MAX = 2;
    /** The cluster counts as lost after so long without an answer, which is longer than a change of manager takes. */
    static final long SILENCE_MS = 4_000;

    /** The longest that a starting node waits for its first sales, since one of them may have no auctioneer. */
    static final long LOADING_MS = 2_000;

    /** The longest that a request waits for a sale's first view. Phones repeat theirs, so they would pile up. */
    static final long SEARCH_MS = 5_000;

    /** A request for a sale that has no view yet. */
    private record Search(String saleId, CompletableFuture<Optional<FollowedSale>> found) {}

    private final AuctionClient client;
    private final Host host;
    private final PollTimer polls;
    private final List<WebModel.Listener> listeners;
    private final FollowedSales sales;
    private final Set<FollowedSale> changedSales = new LinkedHashSet<>();
    private final Set<Uid> changedAccounts = new LinkedHashSet<>();
    private final Set<Search> searches = new LinkedHashSet<>();
    private boolean publishing;
    private boolean started;
    private boolean listed;
    private String erasure = "";
    /** Whether the sales of the first list have their views, so that an empty list of sales means what it says. */
    private boolean loaded;
    /** The timer that ends {@link #SILENCE_MS} after the last answer, or null if the cluster is not responding. */
    private Host.Cancellable silence;
    /** The directory that {@link #event} shows. */
    private WebDirectory announced;
    /** The request for the list of auctions that searches share, or null. */
    private CompletableFuture<RecentAuctions> listing;

    private Ledger ledger;
    private long ledgerPauseMs = LEDGER_POLL_MS;
    private WebDirectory billedDirectory;
    private volatile WebDirectory directory = WebDirectory.EMPTY;
    private volatile EventView event = EventView.UNKNOWN;
    private volatile GuestBills bills = GuestBills.UNKNOWN;
    private volatile ListedNames listedNames = new ListedNames(Ledger.EMPTY);

    ClusterFollower(AuctionClient client, List<WebModel.Listener> listeners) {
        this.client = client;
        this.listeners = listeners;
        host = client.host();
        polls = new PollTimer(host);
        sales = new FollowedSales(client, sale -> {
            changedSales.add(sale);
            publishSoon();
        });
    }

    void start() {
        new RepeatedRequest<>(
                        client,
                        polls,
                        () -> POLL_MS,
                        this::directoryRestMs,
                        DIRECTORY_STRETCH_MAX,
                        client.web()::directory,
                        this::onDirectory)
                .start();
    }

    /** Sales and bills are read once the directory is there, because it has their pictures and paddles. */
    private void startOtherPolls() {
        started = true;
        new RepeatedRequest<>(
                        client,
                        polls,
                        () -> POLL_MS,
                        () -> REST_MS,
                        STRETCH_MAX,
                        client::recentAuctions,
                        this::onAuctions)
                .start();
        new RepeatedRequest<>(
                        client,
                        polls,
                        () -> ledgerPauseMs,
                        () -> REST_MS,
                        STRETCH_MAX,
                        this::readLedger,
                        this::onLedger)
                .start();
        host.schedule(LOADING_MS, () -> {
            loaded = true;
            publishSoon();
        });
    }

    private long directoryRestMs() {
        return directory.guests().isEmpty() && sales.shown().isEmpty() ? REST_MS : DIRECTORY_REST_MS;
    }

    void onRingChanged() {
        polls.onRingChanged();
    }

    WebDirectory directory() {
        return directory;
    }

    EventView event() {
        return event;
    }

    GuestBills bills() {
        return bills;
    }

    ListedNames listedNames() {
        return listedNames;
    }

    List<FollowedSale> sales() {
        return sales.shown();
    }

    List<String> awaitedSales() {
        return sales.awaited();
    }

    /** Reads the directory from the manager, which knows every check-in that has been answered. */
    CompletableFuture<WebDirectory> refreshDirectory() {
        return client.web().currentDirectory().thenApply(latest -> {
            onDirectory(latest);
            return directory;
        });
    }

    /** Returns a sale once it has a view, or nothing if the cluster does not list it or cannot provide it. */
    CompletableFuture<Optional<FollowedSale>> find(String saleId) {
        Optional<FollowedSale> known = sales.get(saleId).filter(sale -> sale.view() != null);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(known);
        }
        if (listing == null || listing.isDone()) {
            CompletableFuture<WebDirectory> read =
                    started ? CompletableFuture.completedFuture(directory) : refreshDirectory();
            listing = read.thenCompose(latest -> client.recentAuctions()).thenApply(recent -> {
                onAuctions(recent);
                return recent;
            });
        }
        return listing.thenCompose(recent -> {
            Search search = new Search(saleId, new CompletableFuture<>());
            searches.add(search);
            Host.Cancellable timeout = host.schedule(SEARCH_MS, () -> giveUp(search));
            search.found().whenComplete((sale, failure) -> timeout.cancel());
            publishSoon();
            return search.found();
        });
    }

    private void giveUp(Search search) {
        searches.remove(search);
        search.found().completeExceptionally(new NoAnswerException("no answer from " + search.saleId()));
    }

    /** Runs a task in this pass of the event loop, after all changes so far have been published. */
    void afterPublishing(Runnable task) {
        host.atEndOfPass(() -> {
            publish();
            task.run();
        });
    }

    private void onDirectory(WebDirectory latest) {
        if (silence != null) {
            silence.cancel();
        }
        silence = host.schedule(SILENCE_MS + (polls.isCalm() ? directoryRestMs() - POLL_MS : 0), () -> {
            silence = null;
            publishSoon();
        });
        WebDirectory before = directory;
        if (latest.position().supersedes(before.position())
                || latest.position().isOfEarlierGeneration(before.position())) {
            directory = latest;
            sales.setDirectory(latest);
            polls.onChange();
            boolean hasNewNote = !latest.event()
                    .get(EventField.PAYMENT_NOTE)
                    .equals(before.event().get(EventField.PAYMENT_NOTE));
            latest.guests().stream()
                    .filter(guest -> hasNewNote || !before.guest(guest.uid()).equals(Optional.of(guest)))
                    .forEach(guest -> changedAccounts.add(guest.uid()));
        }
        if (!started) {
            startOtherPolls();
        }
        publishSoon();
    }

    private void onAuctions(RecentAuctions recent) {
        sales.update(recent, host.nowMs());
        if (sales.hasUnlisted(host.nowMs()) || sales.isLoading()) {
            polls.onChange();
        }
        listed = true;
        erasure = Objects.requireNonNullElse(recent.erasure(), "");
        publishSoon();
    }

    private CompletableFuture<Ledger> readLedger() {
        // The sales' own views show who is winning, which would make every reading differ from the last.
        return client.ledger().thenApply(read -> read.withLeads(List.of())).thenApply(latest -> {
            boolean isRecomputed =
                    ledger != null && latest.guestsChangedSince(ledger).isEmpty();
            ledgerPauseMs = Math.max(
                    LEDGER_POLL_MS,
                    isRecomputed ? LEDGER_PAUSE_PER_GUEST_MS * latest.guests().size() : 0);
            return latest;
        });
    }

    private void onLedger(Ledger latest) {
        if (latest.equals(ledger) && billedDirectory == directory) {
            return;
        }
        ledger = latest;
        billedDirectory = directory;
        listedNames = new ListedNames(latest);
        sales.setLedger(latest);
        polls.onChange();
        GuestBills before = bills;
        bills = before.next(latest, directory);
        changedAccounts.addAll(bills.changedSince(before));
        changedAccounts.addAll(bills.withOtherNews(before));
        publishSoon();
    }

    private void publishSoon() {
        if (!publishing) {
            publishing = true;
            host.atEndOfPass(this::publish);
        }
    }

    private void publish() {
        if (!publishing) {
            return;
        }
        publishing = false;
        publishSales();
        publishEvent();
        List<Uid> accounts = List.copyOf(changedAccounts);
        changedAccounts.clear();
        for (Uid uid : accounts) {
            directory
                    .guest(uid)
                    .or(() -> directory.guest(Bidders.roomPaddle(uid)))
                    .ifPresent(guest -> listeners.forEach(listener -> listener.onAccount(guest.paddle())));
        }
        List<Search> ended = searches.stream()
                .filter(search -> sales.get(search.saleId())
                        .filter(FollowedSale::isAwaited)
                        .isEmpty())
                .toList();
        ended.forEach(searches::remove);
        ended.forEach(
                search -> search.found().complete(sales.get(search.saleId()).filter(sale -> sale.view() != null)));
    }

    private void publishEvent() {
        // Until the ledger has been read, a cancelled sale cannot be told from the others.
        loaded |= listed && ledger != null && !sales.isLoading();
        EventView.Welcome welcome = new EventView.Welcome(
                ledger == null ? "" : ledger.title(),
                directory.event().contactRequest(),
                directory.event().isCheckInClosed(),
                directory.event().locale(),
                erasure);
        // Without the list of auctions, a phone would conclude that there are none.
        boolean connected = silence != null && listed;
        if (announced == directory
                && event.welcome().equals(welcome)
                && event.connected() == connected
                && event.instance().isEmpty() != loaded) {
            return;
        }
        announced = directory;
        EventView before = event;
        event = new EventView(
                loaded ? directory.instance() : "",
                connected,
                directory.urls(),
                directory.earlierUrls(),
                directory.pictureIds(),
                welcome);
        if (!event.equals(before)) {
            listeners.forEach(WebModel.Listener::onEvent);
        }
    }

    private void publishSales() {
        List<Runnable> reports = new ArrayList<>();
        for (FollowedSale sale : changedSales) {
            SaleView before = sale.view();
            if (sales.get(sale.listed().auctionId()).orElse(null) == sale && sale.publish(host.nowMs())) {
                if (before == null
                        || before.seq() != sale.view().seq()
                        || !sale.view().connected()) {
                    polls.onChange();
                }
                reports.add(() -> listeners.forEach(listener -> listener.onSale(before, sale.view())));
            }
            changedAccounts.addAll(sale.publishGuests());
        }
        changedSales.clear();
        sales.publish().ifPresent(lost -> {
            lost.forEach(sale -> changedAccounts.addAll(sale.ownLots().bidders()));
            lost.forEach(sale -> changedAccounts.addAll(sale.news().guests()));
            listeners.forEach(WebModel.Listener::onSales);
        });
        reports.forEach(Runnable::run);
    }
}

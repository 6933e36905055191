package org.gavel.desktop.testing;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.event.LocalNetwork;
import org.gavel.desktop.model.event.UnusedLogs;
import org.gavel.desktop.shell.FeedSource;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.EventProblem;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.client.prompts.BackupEntry;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.LocalChecks;
import org.gavel.node.event.RestoredBackup;
import org.gavel.node.event.SavedBackup;
import org.gavel.node.event.SavedEvent;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.ClusterListing;

/** This computer's events and the cluster of one of them, in memory. A test changes them, and nothing is sent. */
public final class FakeEvent implements EventAccess, FeedSource {
    public static final String NAME = "spring-auction-k7mq";
    public static final String TITLE = "Spring auction";
    public static final String WORDS = "amber kite lemon otter wire";
    public static final String URL = "http://192.168.1.20:8080";
    public static final Protection PROTECTED = Protection.of(Protection.Kind.PROTECTED);
    public static final FeedSettings SETTINGS =
            new FeedSettings("gavel", 45_454, "loopback", List.of(), new Uid(7), "Robin", null);

    /** What the app has asked for, in words. */
    public final List<String> calls = new CopyOnWriteArrayList<>();

    public final List<FeedSettings> opened = new CopyOnWriteArrayList<>();
    public final List<FoundCluster> inReach = new CopyOnWriteArrayList<>();
    public final List<KnownEvent> remembered = new CopyOnWriteArrayList<>();
    public final AtomicInteger comparisons = new AtomicInteger();
    public final FakeLedger books = new FakeLedger();
    public final Map<Integer, GuestContact> contacts = new ConcurrentHashMap<>();
    /** The state of each computer that is not connected. */
    public final Map<Uid, ComputerState> states = new ConcurrentHashMap<>();

    public final FakeContinuation continuation = new FakeContinuation();

    private final Map<String, SaleInfo> sales = new LinkedHashMap<>();
    private final Map<String, AuctionListener> listeners = new HashMap<>();
    private final AuctionHouse house = fakeClient();
    private volatile FakeFeed feed = FakeFeed.ringOf(0);
    private volatile CompletableFuture<Void> start = CompletableFuture.completedFuture(null);
    private EventProfile profile = EventProfile.NONE;
    private WebDirectory directory = WebDirectory.empty("7KQ2MXP4R9");
    private NextStep nextStep = NextStep.NONE;
    private boolean answers = true;
    private Supplier<StrayCopies> erasure = () -> new StrayCopies(List.of(desk2()), List.of());
    private Optional<Comparison> comparison = Optional.empty();
    private Protection protection = PROTECTED;
    private List<EventProblem> findings = List.of();
    private long version;

    /** Creates an event of three computers, which this computer does not know yet. */
    public FakeEvent() {
        for (int i = 1; i <= Protection.COMPUTERS_MIN; i++) {
            change(new EventChange.PutComputer(new Uid(i), Computer.Platform.WINDOWS, List.of(), Departure.NONE));
        }
        change(new EventChange.SetField(EventField.CURRENCY, "€"));
    }

    public static KnownEvent known(String name, String title, boolean running, String bind) {
        long usedMs = Instant.parse("2025-12-12T12:00:00Z").toEpochMilli();
        SavedEvent saved =
                new SavedEvent(name, title, "€", ComputerRole.MEMBER, new Uid(1), EventNetwork.DEFAULT, usedMs, 0);
        return new KnownEvent(saved, Phrase.parse(WORDS), bind, running, List.of(), List.of(), UnusedLogs.NONE);
    }

    /** Connects this computer to these networks while its event runs. */
    public synchronized void connectTo(LocalNetwork... networks) {
        KnownEvent event = remember(true, "lan");
        remembered.set(
                0,
                new KnownEvent(
                        event.saved(), event.passphrase(), "lan", true, List.of(), List.of(networks), UnusedLogs.NONE));
    }

    /** Sets what this computer's files say about the event. */
    public synchronized KnownEvent remember(boolean running, String bind) {
        KnownEvent event = known(NAME, TITLE, running, bind);
        remembered.removeIf(other -> other.name().equals(NAME));
        remembered.add(0, event);
        return event;
    }

    /** Lets the event answer searches. */
    public void announce() {
        inReach.add(new FoundCluster(new ClusterListing(NAME, 8, 2, true, true, TITLE), "lan"));
    }

    /** Makes each start of the event end as this future does. */
    public void startWith(CompletableFuture<Void> result) {
        start = result;
    }

    public synchronized void report(Protection now, EventProblem... problems) {
        protection = now;
        findings = List.of(problems);
        nextStep = NextStep.NONE;
    }

    /** Pauses the event until the user takes this step. The computers that the protection names are in this state. */
    public synchronized void pause(Protection now, ComputerState state, NextStep step) {
        report(now);
        nextStep = step;
        states.clear();
        now.computers().forEach(computer -> states.put(computer.id(), state));
        continuation.pause(state == ComputerState.OFF ? now.computers() : List.of());
    }

    /** Chooses whether questions about the event's health are answered from now on, or are left waiting. */
    public synchronized void answerHealth(boolean wanted) {
        answers = wanted;
    }

    /** Sets this computer's role, and the logs that it no longer uses. */
    public synchronized void keep(ComputerRole role, UnusedLogs logs) {
        KnownEvent event = find(NAME);
        remembered.set(
                remembered.indexOf(event),
                new KnownEvent(
                        new SavedEvent(
                                NAME,
                                TITLE,
                                "€",
                                role,
                                new Uid(1),
                                EventNetwork.DEFAULT,
                                event.saved().lastUsedMs(),
                                0),
                        event.passphrase(),
                        event.bind(),
                        role != ComputerRole.DESK,
                        logs.oldCopy().stream().toList(),
                        List.of(),
                        logs));
    }

    /** Makes this a computer that was removed while it was off. */
    public void keepOldCopy() {
        keep(ComputerRole.DESK, new UnusedLogs(Optional.of(LocalChecks.OLD_COPIES), true, 0));
    }

    /** Sets what a comparison finds. Until then it has no result, as if the event were paused. */
    public synchronized void lack(String... missing) {
        comparison = Optional.of(new Comparison(List.of(missing), Set.of()));
    }

    public synchronized void change(EventChange change) {
        profile = profile.with(change);
        version++;
        directory = directory.with(new DirectoryPage(
                new DirectoryPage.Position(1, 1, version),
                false,
                List.of(),
                List.of(),
                List.of(new WebAddress(new Uid(1), 1, URL)),
                List.of(),
                profile));
    }

    public synchronized WebDirectory directory() {
        return directory;
    }

    /** Adds or changes a sale. */
    public synchronized void put(String id, String title, SampleSale sample) {
        SaleInfo from = sample.info();
        SaleInfo sale = aSale(id, title)
                .way(from.way())
                .phase(from.phase())
                .seq(from.position().seq())
                .front(from.position().front())
                .currency("€")
                .clerks(from.desk().clerks())
                .you(from.you())
                .lots(from.lots())
                .bidders(from.bidders())
                .build();
        sales.put(id, sale);
        Optional.ofNullable(listeners.get(id)).ifPresent(listener -> listener.onSale(sale));
        feed.market(market());
    }

    public synchronized Map<String, SaleInfo> sales() {
        return Map.copyOf(sales);
    }

    public synchronized Market market() {
        List<AuctionInfo> auctions = new ArrayList<>();
        sales.forEach((id, sale) -> auctions.add(anAuction(id)
                .group(auctions.size() + 1L)
                .itemId(id)
                .title(sale.title())
                .active(Statuses.uid(1).toString())
                .way(sale.way())
                .build()));
        return new Market(
                aList(List.of(), auctions).build(),
                aStatus(NAME)
                        .viewId("1")
                        .inm(Statuses.uid(0).toString())
                        .auctions(auctions)
                        .build(),
                feed.nowMs(),
                "");
    }

    /** Replaces the event's last answer to {@code list} and {@code status}. */
    public void answerWith(Market market) {
        feed.market(market);
    }

    /** Lets the time of one check pass, in which the nodes stay in touch. */
    public void pass() {
        feed.pass(2_000);
        for (int i = 0; i < Protection.COMPUTERS_MIN; i++) {
            feed.say(Statuses.member(i, Protection.COMPUTERS_MIN));
        }
    }

    public AuctionHouse house() {
        return house;
    }

    private AuctionHouse fakeClient() {
        WrappedHouse client = FakeCalls.house()
                .on(HouseCall.ReadDirectory.class, call -> completedFuture(directory))
                .on(HouseCall.ReadCurrentDirectory.class, call -> completedFuture(directory))
                .on(HouseCall.ReadContacts.class, call -> completedFuture(new GuestContacts(contacts)))
                .on(HouseCall.SetContacts.class, call -> runAtOnce(() -> contacts.putAll(call.byPaddle())))
                .on(HouseCall.ReadLedger.class, call -> completedFuture(books.ledger()))
                .on(HouseCall.RecordChanges.class, call -> completedFuture(books.append(call)))
                .on(HouseCall.ChangeEvent.class, call -> runAtOnce(() -> change(call.change())))
                .on(
                        HouseCall.StartSale.class,
                        call -> CompletableFuture.failedFuture(
                                new RefusedException(
                                        RefusalCode.NO_IDLE_NODES,
                                        "an auction needs at least 3 idle nodes (1 auctioneer and 2 followers), but 0 are free; start more nodes")))
                .on(HouseCall.ReadStatus.class, call -> completedFuture(market().status()))
                .on(HouseCall.TakeCensus.class, call -> completedFuture(continuation.census()))
                .on(HouseCall.ContinueEvent.class, call -> continuation.answer(call.request()))
                .on(HouseCall.Say.class, say -> {
                    calls.add(say.saleId() + " " + say.word().action());
                    return say.word().action() == SaleAction.CLERK ? completedFuture(null) : new CompletableFuture<>();
                })
                .on(HouseCall.Watch.class, watch -> {
                    listeners.put(watch.auctionId(), watch.listener());
                    watch.listener().onSale(sales.get(watch.auctionId()));
                    return completedFuture(null);
                });
        new FakeHistories().answerFor(client);
        return new WrappedHouse(client) {
            @Override
            public <T> CompletableFuture<T> call(HouseCall<T> call) {
                synchronized (FakeEvent.this) {
                    return super.call(call);
                }
            }
        };
    }

    private static CompletableFuture<Void> runAtOnce(Runnable work) {
        return CompletableFuture.runAsync(work, Runnable::run);
    }

    @Override
    public List<KnownEvent> all(Consumer<String> onUnreadable) {
        return List.copyOf(remembered);
    }

    @Override
    public synchronized KnownEvent find(String name) {
        return remembered.stream()
                .filter(event -> event.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private KnownEvent started(String call) throws InterruptedException {
        calls.add(call);
        Waiting.on(start);
        return remember(true, "lan");
    }

    @Override
    public KnownEvent create(String title, String currency, EventNetwork network) throws InterruptedException {
        return started("create " + title + " in " + currency + " on " + network.bind());
    }

    @Override
    public KnownEvent join(ClusterListing listing, Phrase passphrase, boolean withNodes, EventNetwork network)
            throws InterruptedException {
        return started("join " + listing.name() + (withNodes ? "" : " as a desk") + " with " + passphrase);
    }

    @Override
    public KnownEvent resume(String name) throws InterruptedException {
        return started("resume " + name);
    }

    @Override
    public KnownEvent useNetwork(String name, String bind) throws InterruptedException {
        return started("move " + name + " to " + bind);
    }

    @Override
    public KnownEvent resumeCopy(String name) throws InterruptedException {
        return started("resume the copy of " + name);
    }

    @Override
    public KnownEvent salvage(String name) throws InterruptedException {
        return started("salvage " + name);
    }

    @Override
    public KnownEvent rejoin(String name) throws InterruptedException {
        calls.add("rejoin " + name);
        Waiting.on(start);
        keep(ComputerRole.MEMBER, new UnusedLogs(Optional.empty(), true, 0));
        return find(name);
    }

    @Override
    public synchronized Optional<Comparison> compare(String name) throws InterruptedException {
        comparisons.incrementAndGet();
        Waiting.on(start);
        return comparison;
    }

    @Override
    public void dismiss(String name, Comparison seen) {
        calls.add("dismiss " + seen.missing());
        keep(ComputerRole.MEMBER, new UnusedLogs(Optional.empty(), false, 1));
    }

    @Override
    public SavedBackup saveBackup(String name, Path file) throws InterruptedException {
        started("back up " + name + " in " + file.getFileName());
        return new SavedBackup(file, 2, 0, List.of(), false);
    }

    @Override
    public SavedBackup saveOldCopy(String name, Path file) throws InterruptedException {
        started("save the old copy of " + name);
        return new SavedBackup(file, 2, 0, List.of("This is the old copy."), true);
    }

    /** A backup is incomplete if its name says so. */
    @Override
    public BackupEntry backupEntry(Path file, Phrase passphrase) {
        return new BackupEntry(
                file.getFileName().toString().contains("incomplete") ? List.of("The event is paused.") : List.of());
    }

    @Override
    public Restored restore(Path file, Phrase passphrase, EventNetwork network) throws InterruptedException {
        return new Restored(
                started("restore " + file.getFileName() + " with " + passphrase + " on " + network.bind()),
                new RestoredBackup(
                        NAME,
                        Instant.parse("2026-03-14T12:00:00Z"),
                        List.of(new RestorableEvent.OpenSale("silent-1", "Silent auction", true, true))));
    }

    @Override
    public KnownEvent stop(String name) {
        calls.add("stop " + name);
        return remember(false, "lan");
    }

    @Override
    public void delete(String name) {
        calls.add("delete " + name);
        remembered.removeIf(event -> event.name().equals(name));
    }

    @Override
    public synchronized StrayCopies eraseNames(String name) {
        calls.add("erase " + name);
        return erasure.get();
    }

    /** Decides how the following erasures end. */
    public synchronized void eraseWith(Supplier<StrayCopies> outcome) {
        erasure = outcome;
    }

    @Override
    public synchronized boolean isRemembered(String name) {
        return remembered.stream().anyMatch(event -> event.name().equals(name));
    }

    /** Returns a state of the event that names its second computer. */
    public Protection withoutDesk2(Protection.Kind kind) {
        return Protection.of(kind, List.of(desk2()));
    }

    public synchronized Computer desk2() {
        return profile.computers().get(1);
    }

    @Override
    public synchronized CompletableFuture<EventHealth> health(AuctionHouse asked, Uid own) {
        if (!answers) {
            return new CompletableFuture<>();
        }
        List<EventHealth.Row> rows = profile.computers().stream()
                .map(one -> new EventHealth.Row(
                        one, one.id().equals(own), states.getOrDefault(one.id(), ComputerState.CONNECTED)))
                .toList();
        return CompletableFuture.completedFuture(new EventHealth(protection, rows, findings, nextStep));
    }

    @Override
    public Optional<EventAccess> events() {
        return Optional.of(this);
    }

    @Override
    public CompletableFuture<Optional<WebLinks>> probe(WebDirectory read) {
        return CompletableFuture.completedFuture(Optional.of(new WebLinks(URL, read.joinCode())));
    }

    @Override
    public List<FoundCluster> search(String bind, FeedSettings settings) {
        return inReach.stream().filter(one -> one.bind().equals(bind)).toList();
    }

    @Override
    public synchronized ClusterFeed live(FeedSettings settings) {
        feed = FakeFeed.ringOf(Protection.COMPUTERS_MIN);
        feed.cluster(settings.cluster());
        feed.house(house);
        feed.market(market());
        opened.add(settings);
        return feed;
    }

    @Override
    public ClusterFeed demo(FeedSettings settings) {
        return live(settings);
    }

    @Override
    public Uid uidOf(String name) {
        return SETTINGS.bidder();
    }
}

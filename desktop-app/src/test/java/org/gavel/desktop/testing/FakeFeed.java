package org.gavel.desktop.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.feed.AuctionLog;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.RefusingHouse;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.InjectedFault;

/** A feed that says what a test tells it, on a clock that the test sets. */
public final class FakeFeed implements ClusterFeed, NodeCommands {
    /** What was asked of nodes: 'kill 83d9', 'pause 83d9 5000'. */
    public final List<String> asked = new ArrayList<>();
    /** Names under which the person has bid. */
    public final List<String> introduced = new java.util.concurrent.CopyOnWriteArrayList<>();
    private final FeedBuffer buffer = new FeedBuffer();
    private volatile long nowMs = 1_000_000;
    private volatile AuctionHouse house = new RefusingHouse("this is a test");
    private volatile String whyNoStart = "";
    private volatile String cluster = "test";
    private volatile String whyNoRestart = "It was not started from this window: start it again on its own machine";
    private volatile int nodesOfItsOwn;
    private volatile boolean begun;
    private volatile FeedMode mode = FeedMode.LIVE;
    private volatile boolean closed;
    private volatile boolean turnedAway;
    private volatile CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);
    private long taken;

    /** A cluster of so many members, the first of them INM, all heard just now. */
    public static FakeFeed ringOf(int nodes) {
        FakeFeed feed = new FakeFeed();
        for (int i = 0; i < nodes; i++) {
            feed.say(Statuses.member(i, nodes));
        }
        return feed;
    }

    public void say(NodeStatus status) {
        buffer.status(status, nowMs);
    }

    public void happen(TraceEvent... events) {
        buffer.events(List.of(events), 0);
    }

    /** Of the time before anybody listened. */
    public void remember(List<TraceEvent> earlier) {
        buffer.remember(earlier);
    }

    public void drop(long events) {
        buffer.events(List.of(), events);
    }

    public void lose(NodeStatus status, DownCause cause) {
        buffer.lost(status.uid(), status.incarnation(), cause, nowMs);
    }

    public void market(Market market) {
        buffer.market(market);
    }

    public void trouble(String sentence) {
        buffer.trouble(sentence);
    }

    public void reset() {
        buffer.reset();
    }

    public void pass(long ms) {
        nowMs += ms;
    }

    public long nowMs() {
        return nowMs;
    }

    public void house(AuctionHouse newHouse) {
        house = newHouse;
    }

    public void whyNoStart(String sentence) {
        whyNoStart = sentence;
    }

    /** Empty: it can be started again. */
    public void whyNoRestart(String sentence) {
        whyNoRestart = sentence;
    }

    /** To whatever is asked of nodes from now on; at first they obey at once. */
    public void answer(CompletableFuture<Void> later) {
        answer = later;
    }

    public void nodesOfItsOwn(int count) {
        nodesOfItsOwn = count;
    }

    /** It is a closed cluster, which does not understand the window. */
    public void turnAway() {
        turnedAway = true;
    }

    @Override
    public boolean isTurnedAway() {
        return turnedAway;
    }

    public void cluster(String name) {
        cluster = name;
    }

    /** What the chip says. */
    public void mode(FeedMode newMode) {
        mode = newMode;
    }

    public boolean hasBegun() {
        return begun;
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public void begin() {
        begun = true;
    }

    @Override
    public void introduce(Uid bidder, String name) {
        introduced.add(name);
    }

    @Override
    public int nodesOfItsOwn() {
        return nodesOfItsOwn;
    }

    @Override
    public FeedMode mode() {
        return mode;
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public String place() {
        return "port 45454 · loopback";
    }

    @Override
    public FeedFrame take() {
        FeedFrame frame = buffer.take(nowMs);
        synchronized (this) {
            taken++;
            notifyAll();
        }
        return frame;
    }

    /** Waits until the window has taken what there is. */
    public synchronized void awaitTaken() throws InterruptedException {
        for (long before = taken; taken == before;) {
            wait();
        }
    }

    @Override
    public CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
        return CompletableFuture.failedFuture(new RefusedException("the app is not connected to a cluster"));
    }

    @Override
    public CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query) {
        return CompletableFuture.failedFuture(new RefusedException("the app is not connected to a cluster"));
    }

    @Override
    public AuctionHouse house() {
        return house;
    }

    @Override
    public NodeCommands nodes() {
        return this;
    }

    @Override
    public void dismiss(String uid) {
        buffer.dismiss(uid);
    }

    @Override
    public void close() {
        closed = true;
    }

    private synchronized CompletableFuture<Void> ask(String what) {
        asked.add(what);
        return answer;
    }

    @Override
    public CompletableFuture<Void> kill(Uid node) {
        return ask("kill " + node.shortForm());
    }

    @Override
    public CompletableFuture<Void> inject(Map<Uid, InjectedFault> plan) {
        plan.forEach((node, fault) -> ask(fault.kind().word() + " " + node.shortForm() + " " + fault.forMs()));
        return answer;
    }

    @Override
    public CompletableFuture<Void> healAll() {
        return ask("heal");
    }

    @Override
    public CompletableFuture<Void> forget(Uid node) {
        return ask("forget " + node.shortForm());
    }

    @Override
    public CompletableFuture<Uid> startNode(Uid wanted) {
        return ask(wanted.isNobody() ? "start" : "start " + wanted.shortForm()).thenApply(nothing -> new Uid(1));
    }

    @Override
    public CompletableFuture<Void> restart(Uid node) {
        return ask("restart " + node.shortForm());
    }

    @Override
    public CompletableFuture<Void> cutPower() {
        return ask("cut the power");
    }

    @Override
    public Optional<String> whyNoPowerCut() {
        return Optional.empty();
    }

    @Override
    public Optional<String> whyNoStart() {
        return whyNoStart.isEmpty() ? Optional.empty() : Optional.of(whyNoStart);
    }

    @Override
    public Optional<String> whyNoRestart(Uid node) {
        return whyNoRestart.isEmpty() ? Optional.empty() : Optional.of(whyNoRestart);
    }
}

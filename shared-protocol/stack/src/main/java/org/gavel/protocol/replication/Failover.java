package org.gavel.protocol.replication;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/**
 * One candidate's attempt to lead one epoch. Its steps are those of "Failover" in protocol.md section 7:
 *
 * <ol>
 *   <li>{@link #prepare}
 *   <li>{@link Acceptance#promise}, on each acceptor
 *   <li>{@link #chooseLog}
 *   <li>{@link #countPromises}, and {@link #recheckPromises} after a contested election
 *   <li>{@link #adoptLog}
 * </ol>
 *
 * <p>This is why an acknowledged command survives. A quorum has stored it, and a quorum has promised. The two share an
 * acceptor, so the most up-to-date log among the promises contains the command. Those that have promised acknowledge
 * nothing of earlier epochs, so a former leader cannot commit anything that this log lacks.
 */
final class Failover {
    /** Receives the result. */
    interface Outcome {
        /** A quorum has promised, and this node has the most up-to-date log. */
        void onWon();

        void onFailed(String reason);

        /** A promise or a part of the log has arrived, or a recheck has begun, so the timeout starts again. */
        void onProgress();
    }

    /**
     * The result of counting promises.
     *
     * @param truncateFrom the index of a configuration entry that cannot have been committed, or 0
     */
    private record Count(boolean isQuorum, long truncateFrom) {}

    private final long epoch;
    private final NodeRef self;
    private final Replica replica;
    private final ReplicaTable replicas;
    private final GroupLinks links;
    private final Quorum quorum;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final Outcome outcome;

    private final Map<Uid, NodeRef> asked = new LinkedHashMap<>();
    private final Map<Uid, PromisedLog> promises = new TreeMap<>();
    private final Set<Uid> refused = new HashSet<>();
    private final PromiseRecheck recheck = new PromiseRecheck();

    /** The acceptors that have once been too late to repeat their promises. */
    private final Set<Uid> skipped = new HashSet<>();

    /** The nonces that doubtful replicas had reported when the attempt began. */
    private final Map<PeerId, Long> nonces;

    /** The nodes whose links had no room for the request. */
    private final Set<Uid> unsent = new LinkedHashSet<>();

    /** The nodes whose logs have turned out to differ from this node's committed entries. */
    private final Set<Uid> diverged = new HashSet<>();

    /** This node's own reading of the group's clock, and the epoch of its last entry, when the attempt began. */
    private final long ownTimeMs;

    private final long ownLastEpoch;

    /** The newest configuration that this node or any promise knows to be committed. */
    private Configuration committed;

    private long truncateFrom;

    /** The log that is adopted if the running recheck succeeds, or null. */
    private PromisedLog rechecked;

    /** The log that is being fetched, or null. */
    private PromisedLog source;

    private LogFetch fetch;
    private boolean isOver;

    Failover(
            long epoch,
            NodeRef self,
            Replica replica,
            ReplicaTable replicas,
            GroupLinks links,
            Quorum quorum,
            GroupListener listener,
            GroupSettings settings,
            Outcome outcome) {
        this.epoch = epoch;
        this.self = self;
        this.replica = replica;
        this.replicas = replicas;
        this.links = links;
        this.quorum = quorum;
        this.listener = listener;
        this.settings = settings;
        this.outcome = outcome;
        this.committed = replica.configurations().committed();
        ownLastEpoch = replica.log().lastEpoch();
        ownTimeMs = listener.groupTimeMs();
        nonces = replicas.nonces();
    }

    long epoch() {
        return epoch;
    }

    Quorum quorum() {
        return quorum;
    }

    /** Returns the nodes whose promises have arrived, this one included. */
    List<Uid> promisers() {
        return List.copyOf(promises.keySet());
    }

    // ---------------------------------------------------------------- step 1: prepare

    /** Asks the acceptors of the committed configuration to promise the epoch. */
    void prepare() {
        ask(committed);
    }

    private void ask(Configuration configuration) {
        for (Acceptor acceptor : configuration.acceptors()) {
            NodeRef node = links.newest(acceptor.node());
            NodeRef before = asked.get(node.uid());
            // A later configuration may name a new incarnation of a node that was asked in vain.
            boolean isDue =
                    before == null || before.incarnation() < node.incarnation() && !promises.containsKey(node.uid());
            if (isDue && !node.uid().equals(self.uid()) && !quorum.excludes(acceptor)) {
                sendPrepare(node);
            }
        }
    }

    private void sendPrepare(NodeRef node) {
        asked.put(node.uid(), node);
        if (links.send(node, prepareFor(node))) {
            unsent.remove(node.uid());
        } else {
            unsent.add(node.uid());
        }
    }

    private Message.Prepare prepareFor(NodeRef node) {
        long configIndex = replica.configurations().committed().index();
        return new Message.Prepare(
                epoch, replica.logId(), configIndex, recheck.round(), nonces.getOrDefault(node.peer(), 0L));
    }

    /** Lets a doubtful learner follow this epoch. Its answer is not counted. */
    void announceIfDoubtful(NodeRef node) {
        if (nonces.containsKey(node.peer()) && !asked.containsKey(node.uid())) {
            links.send(node, prepareFor(node));
        }
    }

    /** Repeats the request to a node whose answer is missing. */
    void askAgain(NodeRef node) {
        if (asked.containsKey(node.uid()) && !promises.containsKey(node.uid()) || recheck.awaits(node.uid())) {
            sendPrepare(links.newest(node));
        }
    }

    void onRoom(NodeRef node) {
        if (unsent.contains(node.uid())) {
            askAgain(node);
        }
    }

    // ---------------------------------------------------------------- step 2: the acceptors' answers

    void onOwnPromiseStored() {
        noteOwnLog();
        proceedOrFail();
    }

    private void noteOwnLog() {
        ReplicaLog log = replica.log();
        promises.put(
                self.uid(),
                new PromisedLog(
                        self,
                        replica.logId(),
                        log.lastEpoch(),
                        log.last(),
                        replica.committedIndex(),
                        ownTimeMs,
                        listener.trust(),
                        0,
                        List.copyOf(replica.configurations().all()),
                        null));
    }

    /** A second promise replaces the first if its node has lost that log in between, or has been restored. */
    void onPromise(PeerId from, Message.Promise promise) {
        NodeRef node = asked.get(from.uid());
        PromisedLog earlier = promises.get(from.uid());
        if (promise.epoch() != epoch || node == null || !node.peer().equals(from)) {
            return;
        }
        if (earlier == null || recheck.awaits(from.uid())) {
            outcome.onProgress();
        }
        if (earlier != null && earlier.isRepeatedBy(promise)) {
            if (recheck.onRepeated(from.uid(), promise)) {
                adoptLog(rechecked);
            }
            return;
        }
        if (earlier != null) {
            discard(earlier);
        }
        if (promise.lastEpoch() >= epoch) {
            refused.add(from.uid()); // This epoch has had a leader: this node, before its data was rolled back.
            proceedOrFail();
            return;
        }
        replicas.onPromise(promise.logId(), promise.trust());
        try {
            promises.put(from.uid(), PromisedLog.of(node, promise, promises.values()));
            refused.remove(from.uid());
            proceedOrFail();
        } catch (MalformedException e) {
            listener.onCorruption("a promise from " + node + " is not counted: " + e.getMessage());
        }
    }

    /**
     * A refusal may name a newer configuration. Its acceptors are asked too, but it is used only once a promise reports
     * it as committed.
     */
    void onRefused(PeerId from, Message.PromiseRefused refusal) {
        NodeRef node = asked.get(from.uid());
        if (refusal.epoch() != epoch || node == null) {
            return;
        }
        if (recheck.awaits(from.uid())) {
            discard(promises.get(from.uid()));
        }
        if (!promises.containsKey(from.uid())) {
            refused.add(from.uid());
        }
        try {
            EntryBytes.configurations(refusal.bytes()).forEach(this::ask);
        } catch (MalformedException e) {
            listener.onCorruption("a refusal from " + node + " cannot be read: " + e.getMessage());
        }
        proceedOrFail();
    }

    private void proceedOrFail() {
        proceedOrFail(this::describeMissing);
    }

    /** Takes steps 3 to 5 as far as the answers allow. It fails at once if all have answered, and some have refused. */
    private void proceedOrFail(Supplier<String> reason) {
        if (isAwaitingAnswers()) {
            learnCommittedConfiguration();
            PromisedLog chosen = chooseLog();
            Count count = countPromises(chosen);
            truncateFrom = count.truncateFrom();
            if (count.isQuorum() && PromiseRecheck.isNeeded(promises.values(), ownLastEpoch)) {
                recheckPromises(chosen);
            } else if (count.isQuorum()) {
                adoptLog(chosen);
            }
        }
        if (isAwaitingAnswers() && !refused.isEmpty() && refused.size() + promises.size() - 1 >= asked.size()) {
            isOver = true;
            outcome.onFailed(reason.get());
        }
    }

    private boolean isAwaitingAnswers() {
        return !isOver && source == null && !recheck.isRunning() && promises.containsKey(self.uid());
    }

    private void learnCommittedConfiguration() {
        committed = replica.configurations().committed();
        for (PromisedLog log : promises.values()) {
            for (Configuration configuration : log.configurations()) {
                if (configuration.index() <= log.commitIndex() && configuration.index() > committed.index()) {
                    committed = configuration;
                }
            }
        }
        ask(committed);
    }

    /** Returns the committed configuration, and every later one that any promise names. */
    private Stream<Configuration> configurations() {
        Stream<Configuration> named = promises.values().stream().flatMap(log -> log.configurations().stream());
        return Stream.concat(Stream.of(committed), named.filter(one -> one.index() > committed.index()));
    }

    // ---------------------------------------------------------------- step 3: choose the log

    /** Returns the most up-to-date log of an acceptor that has promised, or else this node's own. */
    private PromisedLog chooseLog() {
        return promises.values().stream()
                .filter(log ->
                        configurations().anyMatch(one -> one.contains(log.node().uid(), log.logId())))
                .filter(this::mayContainCommittedEntries)
                .reduce((best, log) -> log.isMoreUpToDateThan(best) ? log : best)
                .orElse(promises.get(self.uid()));
    }

    /**
     * The old acceptors commit a configuration entry, so a new acceptor may lack it, and may have a deposed leader's
     * entries of a higher epoch instead. Such a log must not win (decision 0002). Comparing with this node's own commit
     * index suffices, because step 5 first raises that to the highest one of any promise, and notices a log that
     * diverges below it.
     */
    private boolean mayContainCommittedEntries(PromisedLog log) {
        long commitIndex = replica.committedIndex();
        return !diverged.contains(log.node().uid())
                && (log.lastIndex() > commitIndex
                        || log.lastIndex() == commitIndex
                                && log.lastEpoch() == replica.log().epochAt(commitIndex));
    }

    // ---------------------------------------------------------------- step 4: count the promises

    /**
     * Requires a quorum in the committed configuration, and in each later one of the chosen log that may have been
     * committed. It also asks the acceptors of those later configurations.
     */
    private Count countPromises(PromisedLog chosen) {
        boolean isQuorum = quorum.isReached(committed.acceptors(), this::hasVoted);
        Configuration previous = committed;
        for (Configuration later : chosen.configurations()) {
            if (later.index() > committed.index()) {
                if (!mayBeCommitted(later, previous)) {
                    return new Count(isQuorum, later.index());
                }
                ask(later);
                isQuorum &= quorum.isReached(later.acceptors(), this::hasVoted);
                previous = later;
            }
        }
        return new Count(isQuorum, 0);
    }

    /**
     * An acceptor that has promised without the entry will never acknowledge it. Any other may have done so. A plain
     * majority is the right test even for an epoch whose quorum was a half, because the dead half has not promised, and
     * so adds to the count.
     */
    private boolean mayBeCommitted(Configuration change, Configuration previous) {
        Predicate<Acceptor> mayHaveIt = one -> !hasVoted(one) || promiseOf(one).contains(change);
        return Quorum.majority(previous.acceptors(), mayHaveIt).isReached();
    }

    private boolean hasVoted(Acceptor acceptor) {
        return hasPromised(acceptor) && (promiseOf(acceptor).trust() == Trust.TRUSTED || countsDoubtful());
    }

    /**
     * A node whose disk was wiped has a new log ID, so its promise is not that of the acceptor. It cannot take its old
     * ID from an assignment either, because it is a new incarnation, which no assignment names.
     */
    private boolean hasPromised(Acceptor acceptor) {
        PromisedLog log = promiseOf(acceptor);
        return log != null && log.logId() == acceptor.logId();
    }

    private PromisedLog promiseOf(Acceptor acceptor) {
        return promises.get(acceptor.node().uid());
    }

    /** A doubtful log may lack a change of acceptors, so every configuration that any promise names must be present. */
    private boolean countsDoubtful() {
        return configurations()
                .allMatch(
                        one -> quorum.countsDoubtful(one.acceptors(), this::hasPromised, acceptor -> promiseOf(acceptor)
                                .trust()));
    }

    private void recheckPromises(PromisedLog chosen) {
        Optional<PromisedLog> silent = promises.values().stream()
                .filter(log -> !log.node().sameStart(self) && !replicas.isUp(log.node()))
                .findAny();
        if (silent.isPresent()) {
            discard(silent.get());
            proceedOrFail();
            return;
        }
        rechecked = chosen;
        List<NodeRef> others = promises.values().stream()
                .map(PromisedLog::node)
                .filter(node -> !node.uid().equals(self.uid()))
                .toList();
        recheck.begin(others);
        others.forEach(this::sendPrepare);
        outcome.onProgress();
    }

    // ---------------------------------------------------------------- step 5: adopt the log

    /**
     * Fetches what this node lacks of the chosen log, and wins. If another promise has more committed entries, it
     * fetches those instead, and then returns to step 3.
     */
    private void adoptLog(PromisedLog chosen) {
        PromisedLog furthest = promises.values().stream()
                .max(Comparator.comparingLong(PromisedLog::commitIndex))
                .orElseThrow();
        ReplicaLog own = replica.log();
        if (furthest.commitIndex() > Math.max(replica.committedIndex(), chosen.commitIndex())) {
            fetch(furthest, furthest.commitIndex(), true);
        } else if (chosen.lastIndex() == own.last() && chosen.lastEpoch() == own.lastEpoch()
                || chosen.node().uid().equals(self.uid())) {
            win(chosen);
        } else {
            fetch(chosen, chosen.lastIndex(), false);
        }
    }

    private void fetch(PromisedLog from, long lastIndex, boolean isCommittedPart) {
        source = from;
        fetch = new LogFetch(
                epoch, from.node(), lastIndex, from.lastEpoch(), isCommittedPart, replica, links, listener, settings);
        continueFetch(fetch.request());
    }

    void onFetched(PeerId from, Message.Fetched entries) {
        if (fetch != null) {
            outcome.onProgress();
            continueFetch(fetch.onFetched(from, entries));
        }
    }

    void onSnapshotPiece(PeerId from, Message.SnapshotPiece piece) {
        if (fetch != null) {
            outcome.onProgress();
            continueFetch(fetch.onSnapshotPiece(from, piece));
        }
    }

    private void continueFetch(LogFetch.Progress progress) {
        switch (progress) {
            case MORE -> {}
            case LOST -> onSourceLost("it arrived incomplete");
            case FOREIGN -> onSourceDiverged();
            case DONE -> onFetchDone();
        }
    }

    private void onFetchDone() {
        boolean isCommittedPart = fetch.isPart();
        PromisedLog fetched = endFetch();
        if (isCommittedPart) {
            replica.commitTo(fetched.commitIndex());
            noteOwnLog();
            proceedOrFail();
        } else {
            win(fetched);
        }
    }

    private void onSourceDiverged() {
        if (fetch.isPart()) {
            throw new InvariantViolation(
                    InvariantViolation.COMMITTED_AGREE,
                    source.node() + " has committed entry " + source.commitIndex()
                            + " in a log that diverges from this node's committed log");
        }
        diverged.add(endFetch().node().uid());
        proceedOrFail();
    }

    /** A dead node's promise stays valid, unless its log or a second answer is still needed. */
    void onDown(NodeRef node, String reason) {
        if (source != null && source.node().sameStart(node)) {
            onSourceLost(reason);
        } else if (recheck.awaits(node.uid()) && promises.get(node.uid()).node().sameStart(node)) {
            discard(promises.get(node.uid()));
            proceedOrFail();
        }
    }

    /**
     * Tries to do without the acceptors that have not repeated their promises in time, as if they were dead. Returns
     * false if the other promises are too few, or if none is late for the first time. A late answer counts as a new
     * promise, so two slow acceptors could otherwise replace each other for ever.
     */
    boolean skipLateAcceptors() {
        List<PromisedLog> late = promises.values().stream()
                .filter(log -> recheck.awaits(log.node().uid()))
                .toList();
        if (!skipped.addAll(late.stream().map(log -> log.node().uid()).toList())) {
            return false;
        }
        outcome.onProgress();
        late.forEach(this::discard);
        proceedOrFail();
        return !isAwaitingAnswers();
    }

    private void onSourceLost(String reason) {
        NodeRef node = source.node();
        discard(source);
        refused.add(node.uid());
        proceedOrFail(() -> "the most up-to-date log, from " + node + ", was lost: " + reason);
    }

    private void discard(PromisedLog log) {
        promises.remove(log.node().uid());
        recheck.cancel();
        if (log == source) {
            endFetch();
            noteOwnLog(); // A snapshot from that node may have changed it.
        }
    }

    private PromisedLog endFetch() {
        PromisedLog ended = source;
        source = null;
        fetch = null;
        return ended;
    }

    private void win(PromisedLog adopted) {
        isOver = true;
        replica.commitTo(Math.min(adopted.commitIndex(), replica.log().last()));
        if (truncateFrom > 0) {
            replica.truncateFrom(truncateFrom);
        }
        listener.onGroupTime(epoch, groupTimeMs());
        outcome.onWon();
    }

    /** Uses only the latest leader's clock, because that of a deposed leader may have kept running. */
    private long groupTimeMs() {
        ToLongFunction<PromisedLog> timeEpoch =
                log -> log.node().uid().equals(self.uid()) ? ownLastEpoch : log.lastEpoch();
        return promises.values().stream()
                .max(Comparator.comparingLong(timeEpoch).thenComparingLong(PromisedLog::timeMs))
                .orElseThrow()
                .timeMs();
    }

    /** Says what the attempt is waiting for. */
    String describeMissing() {
        Quorum.Tally<Acceptor> tally = configurations()
                .map(one -> quorum.tally(one.acceptors(), this::hasVoted))
                .filter(one -> !one.isReached())
                .findFirst()
                .orElseGet(() -> quorum.tally(committed.acceptors(), this::hasVoted));
        String silent = names(tally.missing().stream().filter(one -> !hasPromised(one)));
        String doubtful = names(tally.missing().stream().filter(one -> hasPromised(one) && !hasVoted(one)));
        return "epoch " + epoch + " has " + tally.present().size() + " of " + tally.needed() + " promises"
                + (silent.isEmpty() ? "" : "; none from " + silent)
                + (doubtful.isEmpty()
                        ? ""
                        : "; the data of " + doubtful
                                + " is doubtful, and counts only if it was started with --moved and all nodes run")
                + (recheck.isRunning() ? "; not all were repeated" : "")
                + (source == null ? "" : "; the log of " + source.node() + " did not arrive");
    }

    private static String names(Stream<Acceptor> acceptors) {
        return acceptors.map(one -> one.node().toString()).sorted().collect(Collectors.joining(", "));
    }
}

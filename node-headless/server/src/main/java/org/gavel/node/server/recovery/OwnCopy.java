package org.gavel.node.server.recovery;

import com.google.gson.Gson;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.server.api.CurrentRing;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Trust;

/** Knows the state of this node's copy of an event, and answers a census with it. */
public final class OwnCopy {
    private static final Gson GSON = new Gson();

    /** A version that has refused this node is reported for this long. */
    private static final long REFUSAL_MS = 30_000;

    /** The length of a log that its leader has announced, and when it first and last announced at least that. */
    private record Announced(long index, long sinceMs, long lastMs) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final Uid computer;
    private final long startedMs;

    /** What this node has been told of and has not stored yet, by log ID. */
    private final Map<Long, Announced> unstored = new HashMap<>();

    /** When another version last refused this node, by its address. */
    private final Map<Address, Long> refusedMs = new LinkedHashMap<>();

    private long workedMs;
    private Optional<String> setAsideProfile;

    public OwnCopy(NodeContext context, CurrentRing current, Auctions auctions, Uid computer) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.computer = computer;
        startedMs = context.host().nowMs();
        workedMs = startedMs;
    }

    private boolean isMember() {
        return current.membership().phase() == Membership.Phase.MEMBER;
    }

    private Stream<ReplicatedGroup> logs() {
        return Stream.concat(
                Stream.ofNullable(current.ring()).map(RingGroup::group),
                auctions.all().stream().map(AuctionGroup::group));
    }

    /** Must follow the auctions' own heartbeat, which creates the replicas of sales that the node has missed. */
    public void beat() {
        if (context.doubt().trust() != Trust.TRUSTED
                && isMember()
                && logs().allMatch(log -> context.doubt().of(log.logId()) == Trust.TRUSTED)) {
            setUnusedLogsAside();
            context.doubt().lift();
        }
        if (isWorking()) {
            workedMs = context.host().nowMs();
        }
        long oldestMs = context.host().nowMs() - context.settings().waits().silenceMs();
        unstored.values().removeIf(announced -> announced.lastMs < oldestMs);
        refusedMs.values().removeIf(atMs -> atMs < context.host().nowMs() - REFUSAL_MS);
    }

    /** An outdated {@code node.log} does not name every log, and such a log must still be compared with the event. */
    private void setUnusedLogsAside() {
        Store store = context.host().store();
        store.groups().stream()
                .filter(group -> group != Links.RING_GROUP && auctions.byNumber(group) == null)
                .forEach(group -> store.setAside(group, group, () -> {}));
    }

    private boolean isWorking() {
        return isMember()
                && current.ring().isLed()
                && current.ring().state().directory().auctionsRunning().stream()
                        .map(sale -> auctions.byNumber(sale.assignment().group()))
                        .allMatch(sale -> sale != null && sale.auctioneer() != null && !sale.isPaused());
    }

    /** Another version limits its refusals, and may be restarting, so a client that asks it may get no answer. */
    public void onOtherVersion(Address node) {
        if (refusedMs.size() < RingView.MEMBERS_MAX || refusedMs.containsKey(node)) {
            refusedMs.put(node, context.host().nowMs());
        }
    }

    /** A node that returns may end the pause, so the groups get their time again. */
    public void onPeerReturned() {
        workedMs = context.host().nowMs();
    }

    /** Notes how long a leader's log is. */
    public void onHeartbeat(ReplicatedGroup log, Message.Heartbeat heartbeat) {
        if (heartbeat.members().isEmpty() || heartbeat.epoch() < log.epoch()) {
            return;
        }
        long nowMs = context.host().nowMs();
        unstored.compute(
                log.logId(),
                (id, known) -> known == null || log.storedIndex() >= known.index
                        ? new Announced(heartbeat.lastIndex(), nowMs, nowMs)
                        : new Announced(Math.min(known.index, heartbeat.lastIndex()), known.sinceMs, nowMs));
    }

    /** Returns true if this replica has stored the entries that its leader has announced. */
    boolean hasCaughtUp(ReplicatedGroup log) {
        Announced announced = unstored.get(log.logId());
        return announced == null || log.storedIndex() >= announced.index;
    }

    private boolean isBehind(ReplicatedGroup log) {
        Announced announced = unstored.get(log.logId());
        return announced != null
                && log.storedIndex() < announced.index
                && announced.lastMs - announced.sinceMs
                        >= context.settings().waits().silenceMs();
    }

    public CopyStatus.State state() {
        if (!isMember()) {
            return CopyStatus.State.NO_MEMBER;
        }
        if (context.doubt().trust() != Trust.TRUSTED) {
            return CopyStatus.State.DOUBTFUL;
        }
        return logs().anyMatch(this::isBehind) ? CopyStatus.State.NOT_STORING : CopyStatus.State.CURRENT;
    }

    public void onCensus(NodeRef client, AuctionMessage.Request request) {
        NodeRef self = context.links().current(context.self());
        long nowMs = context.host().nowMs();
        CopyStatus status = new CopyStatus(
                new NodeInfo(
                        self.uid().toString(),
                        self.name(),
                        self.address().toString(),
                        null,
                        null,
                        self.incarnation(),
                        0,
                        null),
                computer.isNobody() ? "" : computer.toString(),
                state(),
                logs().mapToLong(ReplicatedGroup::highestEpoch)
                        .reduce(current.membership().discovery().lastView().epoch(), Math::max),
                isWorking() ? 0 : nowMs - workedMs,
                nowMs - startedMs,
                isMember() ? null : setAsideProfile().orElse(null),
                refusedMs.keySet().stream().map(Address::toString).toList());
        context.links().send(client, Links.NODE_GROUP, ReplyCode.OK.reply(request.requestId(), GSON.toJson(status)));
    }

    /** The logs are read once, because the Overview asks every two seconds. */
    private Optional<String> setAsideProfile() {
        if (setAsideProfile == null) {
            try {
                setAsideProfile = Optional.ofNullable(
                                read().ring().event().profile().toJson())
                        .map(event -> Json.object("event", event).toString());
            } catch (MalformedException | UncheckedIOException e) {
                setAsideProfile = Optional.empty();
            }
        }
        return setAsideProfile;
    }

    /** Reads all that this node has, including the logs that it has set aside. */
    EventCopy read() {
        Store store = context.host().store();
        EventCopy copy = new EventCopy();
        store.readSetAside().forEach(log -> copy.add(log, 0));
        for (long group : store.groups()) {
            AuctionGroup auction = auctions.byNumber(group);
            copy.add(
                    new Store.KeptLog(group, store.recover(group).orElseThrow()),
                    auction == null ? 0 : auction.clock().nowMs());
        }
        return copy;
    }
}

package org.gavel.protocol.client.requests;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Worded;

/**
 * Requests to the INM: looked up by broadcast, then sent over FIFO links to the INM and the other members that the answer names; the INM answers, the
 * others drop it (protocol.md section 3). Repeated under the same request id on silence, crash hint and 'not-inm', until the deadline.
 */
public final class ServerCalls {
    /** Calls under way; further ones are refused. */
    static final int CALLS_MAX = 1_024;
    /** Silence after which a request is repeated. */
    static final long REPEAT_MS = 1_000;
    /** A read is sent to the same manager again after pauses that double up to this, because a slow manager still has the first copy. */
    public static final long REREAD_MS_MAX = 4_000;
    /** For this long after a lookup has named the manager, polls go straight to it. A slow one is looked up less often. */
    static final long MANAGER_KNOWN_MS = 1_500;
    /** An INM that ends has a successor by then; if not, the house lacks a majority, and only people can tell how long. */
    static final long READ_ONLY_MS = 5_000;
    /** So long whoever asks waits for the ring that was asked last, before another one's answer counts. */
    public static final long OWN_RING_MS = 2_000;
    /** A node that has just turned this client away is not asked again for this long, or both would flood the network. */
    public static final long TURNED_AWAY_MS = 100;
    /** An error message names this many other clusters. */
    private static final int NAMED_MAX = 5;
    /** For this long after a {@link AuctionMessage.CrowdReply}, all polls go straight to its sender. It exceeds an app's longest interval. */
    private static final long CROWD_MS = 10_000;

    /** A reply names only a few nodes, so those of the latest replies are all kept as relays. */
    private static final int RELAYS_MAX = 16;

    private List<NodeRef> relays = List.of();
    private final Host host;
    private final Links links;
    private final ClientSettings settings;
    private final Lookup lookup;
    private final QuorumPreference preference;
    private final ClusterWarning warning;
    private final Map<Long, Call> calls = new LinkedHashMap<>();
    /** Null if the latest answer named none, or if it has failed to acknowledge and has not answered since. */
    private NodeRef lastInm;
    private long lastInmNamedMs;
    /** The sender of the last reply to an app's poll if that was a {@link AuctionMessage.CrowdReply}, or else null. */
    private PeerId crowdedManager;
    private long crowdedAtMs;
    /** Who has last answered a request with "ok", or null, and when. */
    private PeerId answeredBy;
    private long answeredAtMs;
    /** The manager that was named last, whatever has become of it. */
    private NodeRef awaitedInm;
    /** Of the ring that was asked last; 0: none was. */
    private long foundation;
    /** When that ring last answered a lookup, in ms of the host's clock. */
    private long ownHeardMs;
    /** The foundation of that ring if its last answer had no quorum behind it; else 0. */
    private long withoutQuorum;
    private boolean heard;
    private long heardAtMs;
    /** When a node of this protocol version last answered a lookup or a request; -1 if none has. */
    private long compatibleAtMs = -1;
    private boolean refusedByOtherVersion;
    /** Whether a member has said that it knows no manager, and no reply has named one since. */
    private boolean lacksManager;
    /** Named by the latest answer. */
    private List<NodeRef> servers = List.of();

    public ServerCalls(Host host, Links links, ClientSettings settings) {
        this.host = host;
        this.links = links;
        this.settings = settings;
        this.lookup = new Lookup(host, links, new LookupBudget(host), null, this::servers, () -> awaitedInm);
        preference = new QuorumPreference(host, settings);
        warning = new ClusterWarning(host, settings.cluster());
    }

    private static final class Call {
        final long id;
        final RequestKind kind;
        final LongFunction<String> argument;
        final long sinceMs;
        final CompletableFuture<String> answer = new CompletableFuture<>();
        /** Sent to the servers of an answered lookup, and not silent since. */
        boolean placed;
        /** The manager that it was last sent to, and until when it is not sent there again. */
        PeerId heldBy = PeerId.UNKNOWN;
        long heldUntilMs;
        /** The manager that was known when the call began, or null. */
        NodeRef expected;
        long holdMs = REPEAT_MS;
        /** Whether a node has turned it away, so that it pauses before it is repeated. */
        boolean turnedAway;
        /** Who was asked, and the foundation of its ring; without those of rings that have refused. */
        final Map<PeerId, Long> asked = new LinkedHashMap<>();
        /** When it was first said that there is no manager, in ms of the host's clock; -1: never. */
        long readOnlySinceMs = -1;
        /** What the ring is waiting for, if the latest reply said that it is forming; otherwise null. */
        String formingReason;
        /** The refusal by a node of another protocol version, or null. */
        String versionRefusal;
        Host.Cancellable repeat;
        Host.Cancellable discovery;
        Host.Cancellable deadline;

        Call(long id, RequestKind kind, LongFunction<String> argument, long sinceMs) {
            this.id = id;
            this.kind = kind;
            this.argument = argument;
            this.sinceMs = sinceMs;
        }
    }

    /**
     * @param argument JSON
     * @return the answer's JSON
     */
    public CompletableFuture<String> call(RequestKind kind, String argument) {
        return call(kind, leftMs -> argument);
    }

    /** @param argument JSON, given how many ms are left for the answer each time that the question is sent */
    public CompletableFuture<String> call(RequestKind kind, LongFunction<String> argument) {
        return call(kind, argument, settings.timeoutMs());
    }

    /** @param timeoutMs how long to wait for the answer; 0 means no limit */
    public CompletableFuture<String> call(RequestKind kind, LongFunction<String> argument, long timeoutMs) {
        Call call = new Call(host.random(), kind, argument, host.nowMs());
        if (calls.size() >= CALLS_MAX) {
            call.answer.completeExceptionally(new RefusedException(CALLS_MAX + " requests are pending; wait for their answers"));
            return call.answer;
        }
        calls.put(call.id, call);
        call.expected = lastInm;
        call.repeat = host.schedule(REPEAT_MS + lookup.latenessMs(), () -> onSilence(call));
        call.discovery = host.schedule(settings.discoveryMs(), () -> onDiscoveryOver(call));
        if (timeoutMs > 0) {
            call.deadline = host.schedule(timeoutMs, () -> onDeadline(call));
        }
        if (foundation != 0 && lastInm != null && needsNoLookup(kind)) {
            place(call, lastInm, List.of(lastInm), foundation);
        }
        if (!call.placed) {
            lookup.start(false);
            if (followsAnswer(kind)) {
                place(call, lastInm, List.of(lastInm), foundation);
            }
        }
        return call.answer;
    }

    /** A change that follows the manager's answer need not wait for its lookup, because it takes effect only with a quorum. */
    private boolean followsAnswer(RequestKind kind) {
        return !kind.mayGoToSecondRing() && foundation != 0 && withoutQuorum == 0 && lastInm != null && lastInm.peer().equals(answeredBy)
                && host.nowMs() - answeredAtMs < MANAGER_KNOWN_MS;
    }

    private boolean needsNoLookup(RequestKind kind) {
        if (lastInm.peer().equals(crowdedManager) && host.nowMs() - crowdedAtMs < CROWD_MS) {
            return kind.isPolledByWebNodes() || kind.isPolledByApps();
        }
        return kind.isPolledByWebNodes() && host.nowMs() - lastInmNamedMs < MANAGER_KNOWN_MS + 4 * lookup.latenessMs();
    }

    public List<NodeRef> servers() {
        return servers;
    }

    /** Any message at all arrived: there is a cluster. */
    public void onHeard() {
        heard = true;
        heardAtMs = host.nowMs();
    }

    /** When any node was last heard, in ms of the host's clock. */
    public long heardAtMs() {
        return heardAtMs;
    }

    public boolean hasHeard() {
        return heard;
    }

    /** Returns true if nodes of another protocol version have answered, and no others. */
    boolean hasOnlyOtherVersions() {
        return refusedByOtherVersion && compatibleAtMs < 0;
    }

    /**
     * Where two rings sell, whoever sees the list of one and starts or bids in the other does what nobody meant. So the one that was asked last is asked again,
     * as long as it answers.
     *
     * @param sinceMs when the question was asked first
     */
    public boolean isOfAnotherRing(AuctionMessage.LookupReply reply, long sinceMs) {
        return foundation != 0 && !reply.view().isNone() && reply.view().foundation() != foundation
                && host.nowMs() - Math.max(sinceMs, ownHeardMs) < OWN_RING_MS;
    }

    /** True if this reply must not choose the ring, as its sender has no quorum and another ring may have one. */
    public boolean mayFindBetterThan(AuctionMessage.LookupReply reply) {
        return !(isOfOwnRing(reply) && staysWithOwnRing()) && preference.mayFindBetterThan(reply);
    }

    /** A change that was requested from one ring may still take effect there, and must not go to a second one. */
    private boolean staysWithOwnRing() {
        return foundation != 0 && (preference.trustsOwnRing()
                || calls.values().stream().anyMatch(call -> !call.kind.mayGoToSecondRing() && !call.asked.isEmpty()));
    }

    /** An auction is followed in the ring of this reply. */
    public void onUsed(AuctionMessage.LookupReply reply) {
        warning.onUsed(reply);
    }

    public ClusterWarning warning() {
        return warning;
    }

    public boolean isOfOwnRing(AuctionMessage.LookupReply reply) {
        return reply.view().foundation() == foundation;
    }

    /** Somebody answered where the cluster is. */
    public void onCluster(AuctionMessage.LookupReply reply) {
        compatibleAtMs = host.nowMs();
        preference.onReply(reply);
        warning.onReply(reply);
        boolean quorum = QuorumPreference.hasQuorum(reply) && !reply.view().isNone();
        lacksManager &= !quorum;
        if (quorum && foundation != 0 && foundation == withoutQuorum && !staysWithOwnRing()) {
            foundation = reply.view().foundation();
        }
        if (isOfOwnRing(reply)) {
            ownHeardMs = host.nowMs();
        }
        servers = serversOf(reply);
        relays = Stream.concat(servers.stream(), relays.stream()).distinct().limit(RELAYS_MAX).toList();
        links.relays(relays);
        boolean allPlaced = true;
        boolean used = false;
        for (Call call : calls.values()) {
            if (quorum && isOfOwnRing(reply) && !reply.inm().peer().equals(call.heldBy)) {
                call.placed = false; // It may have gone to the former manager alone.
            }
            if (!call.placed && !isOfAnotherRing(reply, call.sinceMs) && !mayFindBetterThan(reply) && !(isOfOwnRing(reply) && preference.isFromMinority(reply))) {
                place(call, reply.inm(), servers, reply.view().foundation());
                foundation = reply.view().foundation();
                used = true;
            }
            allPlaced &= call.placed;
        }
        if (isOfOwnRing(reply)) {
            withoutQuorum = quorum ? 0 : foundation;
            if (quorum) {
                preference.onOwnQuorum();
            }
        }
        if (isOfOwnRing(reply)) {
            lastInm = reply.inm();
            lastInmNamedMs = host.nowMs();
            awaitedInm = lastInm == null ? awaitedInm : lastInm;
        }
        if (allPlaced) {
            lookup.stop();
        }
        if (used) {
            warning.onUsed(reply);
        }
    }

    /**
     * Sends the request, unless that manager received it a moment ago. Its link retransmits, so a second copy would only add to a slow manager's work.
     *
     * @param manager null if the ring has none
     */
    private void place(Call call, NodeRef manager, List<NodeRef> receivers, long ring) {
        PeerId holder = manager == null ? PeerId.UNKNOWN : manager.peer();
        boolean again = manager != null && holder.equals(call.heldBy);
        if (again && host.nowMs() < call.heldUntilMs) {
            call.placed = true;
            return;
        }
        Message message = call.kind.request(call.id, settings.bidder(), call.argument.apply(leftMs(call)));
        for (NodeRef server : receivers) {
            call.placed |= links.send(server, Links.NODE_GROUP, message);
            call.asked.put(server.peer(), ring);
        }
        call.holdMs = again && call.kind.mayGoToSecondRing() ? Math.min(REREAD_MS_MAX, 2 * call.holdMs) : REPEAT_MS;
        call.heldBy = call.placed ? holder : PeerId.UNKNOWN;
        call.heldUntilMs = host.nowMs() + call.holdMs - REPEAT_MS / 2; // The next copy is due with one of the lookups that follow each second.
    }

    private long leftMs(Call call) {
        return (settings.timeoutMs() > 0 ? settings.timeoutMs() : ClientSettings.TIMEOUT_MS) - (host.nowMs() - call.sinceMs);
    }

    /** Handles a compressed reply. If it cannot be read, the request is repeated as after silence. */
    public void onCrowdReply(PeerId from, AuctionMessage.CrowdReply reply) {
        try {
            onReply(from, new AuctionMessage.Reply(reply.requestId(), ReplyCode.OK, Compression.expand(reply.bytes())));
        } catch (MalformedException e) {
            return;
        }
        crowdedManager = from;
        crowdedAtMs = host.nowMs();
        if (lastInm != null && lastInm.peer().equals(from)) {
            // The reply proves as much as the lookup that it saves.
            ownHeardMs = host.nowMs();
            preference.onOwnQuorum();
        }
    }

    public void onReply(PeerId from, AuctionMessage.Reply reply) {
        compatibleAtMs = host.nowMs();
        lacksManager |= reply.code() == ReplyCode.NO_MANAGER;
        Call call = calls.get(reply.requestId());
        if (call == null) {
            return;
        }
        if (call.kind.isPolledByWebNodes() && call.expected != null && call.expected.peer().equals(from)) {
            lookup.onAnswerAfter(host.nowMs() - call.sinceMs);
        }
        if (call.kind.isPolledByApps()) {
            crowdedManager = null;
        }
        call.formingReason = reply.code() == ReplyCode.FORMING ? reply.body() : null;
        switch (reply.code()) {
            case OK -> {
                answeredBy = from;
                answeredAtMs = host.nowMs();
                if (withoutQuorum == 0 && awaitedInm != null && awaitedInm.peer().equals(from)) {
                    lastInm = awaitedInm; // Its acknowledgement may have been overdue.
                }
                finish(call, reply.body(), null);
            }
            case NOT_MANAGER -> onTurnedAway(call);
            case READ_ONLY -> onReadOnly(call, reply.body());
            case FORMING -> onForming(call, from);
            case UNFOUNDED -> onRefusedByYoungRing(call, from, reply.body());
            case UNDECIDED -> onUndecided(call, reply.body());
            default -> onRefused(call, from, Worded.findOr(RefusalCode.class, reply.code().word(), RefusalCode.OTHER), reply.body());
        }
    }

    /** An INM that hands over turns starts away for up to 2 s and is still whom every lookup finds: asked again at once, both would talk as fast as the network can. */
    private void onTurnedAway(Call call) {
        call.repeat.cancel();
        call.turnedAway = true;
        call.heldBy = PeerId.UNKNOWN;
        call.repeat = host.schedule(TURNED_AWAY_MS, this::repeatTurnedAway);
    }

    /** Repeats all such calls together, because otherwise each of a web node's hundreds would broadcast its own lookup ten times a second. */
    private void repeatTurnedAway() {
        for (Call call : calls.values()) {
            if (call.turnedAway) {
                call.turnedAway = false;
                call.repeat.cancel();
                onSilence(call);
            }
        }
    }

    /** The request may still take effect, so the client keeps asking until there is just enough time left to report why. */
    private void onUndecided(Call call, String reason) {
        if (leftMs(call) > 3 * REPEAT_MS) {
            onTurnedAway(call);
        } else {
            finish(call, null, new NoAnswerException(reason));
        }
    }

    /** Nodes are just coming: nothing is decided yet, and another ring may be quicker. */
    private void onForming(Call call, PeerId from) {
        settle(call, from);
        foundation = 0;
        onTurnedAway(call);
    }

    /** It has not had its founders yet. A node that was cut off when it started leads such a ring for a moment, beside the one that sells: whoever answers next is asked, too. */
    private void onRefusedByYoungRing(Call call, PeerId from, String reason) {
        settle(call, from);
        if (host.nowMs() - call.sinceMs < (call.asked.isEmpty() ? OWN_RING_MS : READ_ONLY_MS)) {
            foundation = 0;
            onTurnedAway(call);
        } else {
            onRefused(call, from, StoredRefusal.read(reason).code(), reason); // The reply's own code only says that the ring is young.
        }
    }

    /** One ring refuses; another one that was asked before, and is silent, may do it yet. */
    private void onRefused(Call call, PeerId from, RefusalCode code, String reason) {
        settle(call, from);
        finish(call, null, call.asked.isEmpty() ? new RefusedException(code, reason)
                : new NoAnswerException(reason + "; the request was sent to another cluster earlier and may still take effect there"));
    }

    private static void settle(Call call, PeerId from) {
        Long ring = call.asked.get(from);
        call.asked.values().removeIf(other -> other.equals(ring));
    }

    /** Nobody can write at this moment. That is no refusal: what a former manager was asked may stand in its log, and take effect once there is another one. */
    private void onReadOnly(Call call, String notice) {
        if (call.readOnlySinceMs < 0) {
            call.readOnlySinceMs = host.nowMs();
        }
        if (host.nowMs() - call.readOnlySinceMs < READ_ONLY_MS) {
            onTurnedAway(call);
        } else {
            finish(call, null, new NoAnswerException(notice + "; your request may still take effect when there is a manager again, so check with '"
                + (call.kind == RequestKind.RECORD ? "ledger" : "list") + "'"));
        }
    }

    /** Handles a refusal by a node of another protocol version. It fails a call only if no compatible node answers. */
    public void onRefused(Message.Refused refused) {
        refusedByOtherVersion = true;
        for (Call call : calls.values()) {
            if (call.versionRefusal == null) {
                call.versionRefusal = refused.sentence();
                host.schedule(settings.discoveryMs(), () -> failIfOnlyRefused(call));
            }
        }
    }

    /** Returns true if the call has failed now. Compatible nodes that answered a moment ago may only be electing a manager. */
    private boolean failIfOnlyRefused(Call call) {
        boolean hasCompatible = compatibleAtMs >= 0 && compatibleAtMs > call.sinceMs - QuorumPreference.ELECTION_MS;
        boolean fails = call.versionRefusal != null && !hasCompatible && calls.get(call.id) == call;
        if (fails) {
            finish(call, null, new RefusedException(call.versionRefusal));
        }
        return fails;
    }

    public void onCrashHint(PeerId peer) {
        if (lastInm != null && peer.equals(lastInm.peer()) && !calls.isEmpty()) {
            lastInm = null;
            calls.values().forEach(call -> call.placed = false);
            lookup.start(true);
        }
    }

    public void close() {
        for (Call call : new ArrayList<>(calls.values())) {
            finish(call, null, new NoAnswerException("the client was closed before the answer arrived"));
        }
        lookup.stop();
    }

    /** The sentence of exit code 3. */
    public NoClusterException noCluster() {
        List<ClusterListing> others = host.surveyed().stream().filter(other -> !other.name().equals(settings.cluster())).toList();
        if (!others.isEmpty()) {
            String names = others.stream().limit(NAMED_MAX).map(other -> "'" + other.name() + "' (" + other.size() + (other.secured() ? ", secured)" : ")"))
                .collect(Collectors.joining(", "));
            return new NoClusterException("no node of cluster '" + settings.cluster() + "' was found, but " + names + (others.size() > NAMED_MAX ? " and more" : "")
                + " answered; choose with --cluster, or check --port and --bind." + host.outlook());
        }
        boolean isHasty = settings.discoveryMs() < ClientSettings.DISCOVERY_MS;
        return new NoClusterException("no node of cluster '" + settings.cluster() + "' was found; is one running, and does it use the same --cluster, "
                + "--port and --bind?" + (isHasty ? " During an election, a search needs a larger --timeout." : "") + host.outlook());
    }

    private void onSilence(Call call) {
        call.placed = false;
        lookup.start(false);
        call.repeat = host.schedule(REPEAT_MS + lookup.latenessMs(), () -> onSilence(call));
    }

    private void onDiscoveryOver(Call call) {
        if (!failIfOnlyRefused(call) && !heard) {
            finish(call, null, noCluster());
        }
    }

    private void onDeadline(Call call) {
        if (failIfOnlyRefused(call)) {
            return;
        }
        if (call.formingReason != null) {
            finish(call, null, new NoAnswerException(call.formingReason));
            return;
        }
        String cause = lacksManager ? "the cluster has no manager, and elected none" : "the cluster is reachable, but no manager answered";
        finish(call, null, heard ? new NoAnswerException(cause + " within "
                + settings.timeoutMs() + " ms; try again, perhaps with a larger --timeout") : noCluster());
    }

    private void finish(Call call, String body, ClientException failure) {
        calls.remove(call.id);
        call.placed = true;
        call.repeat.cancel();
        call.discovery.cancel();
        if (call.deadline != null) {
            call.deadline.cancel();
        }
        if (calls.isEmpty()) {
            lookup.stop();
        }
        if (failure == null) {
            call.answer.complete(body);
        } else {
            call.answer.completeExceptionally(failure);
        }
    }

    private static List<NodeRef> serversOf(AuctionMessage.LookupReply reply) {
        Map<PeerId, NodeRef> servers = new LinkedHashMap<>();
        if (reply.inm() != null) {
            servers.put(reply.inm().peer(), reply.inm());
        }
        if (reply.servers() != null) {
            reply.servers().forEach(server -> servers.put(server.peer(), server));
        }
        if (reply.answerer() != null) {
            servers.put(reply.answerer().peer(), reply.answerer());
        }
        return List.copyOf(servers.values());
    }
}

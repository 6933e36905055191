package org.gavel.protocol.monitor;

import com.google.gson.annotations.JsonAdapter;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.election.ElectionState;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.Replicas;
import org.gavel.protocol.wire.FallbackJson;
import org.gavel.protocol.wire.InjectedFault;

/**
 * What a node says of itself to whoever watches: at each heartbeat, and at once on change. JSON on the wire; a field may be added, none is
 * renamed.
 *
 * @param uid             16 hex digits
 * @param role            one that this version does not know counts as idle
 * @param auctionId       the auction it serves, or empty; of several, one that it leads or else the oldest
 * @param view            installed view, as text
 * @param epoch           the ring's epoch as far as known
 * @param inm             uid of the INM that it believes in, or empty
 * @param caretaker       it leads without a majority: read-only
 * @param successor       uid of the next living node of the ring
 * @param predecessor     uid of the previous one
 * @param suspicions      uids that it suspects
 * @param election        state of the ring's election, or null while it is in no ring
 * @param ringLog         the ring's log
 * @param auction         the log of the auction that it serves, or null
 * @param lastHeardMs     age of the last message, for each peer it monitors
 * @param datagramsSent   since the start
 * @param datagramsResent since the start
 * @param sentAtMs        the node's wall-clock time
 * @param details         more, protocol by protocol; null from a node of a version that did not say it
 */
public record NodeStatus(String uid, String name, String address, long incarnation, NodePhase phase, @JsonAdapter(FallbackJson.class) Duty role, String auctionId, String view, long epoch,
                         String inm, boolean caretaker, String successor, String predecessor, List<String> suspicions,
                         @JsonAdapter(value = ElectionStateJson.class, nullSafe = false) ElectionState election,
                         LogStatus ringLog, LogStatus auction, List<Heard> lastHeardMs, long datagramsSent, long datagramsResent, long sentAtMs, Details details) {
    /**
     * A replicated log as one member sees it.
     *
     * @param tail   its last 8 entries, oldest first: "epoch.index+" if committed, "epoch.index-" if held only
     * @param notice what keeps it from committing, or empty
     * @param entries what each entry of the tail is, in the same order; null from a node of an earlier version
     * @param earlier the last notable entries before the tail, oldest first, and the entries that begin the last epochs; null if the tail suffices
     */
    public record LogStatus(@JsonAdapter(FallbackJson.class) GroupStatus.Role role, long epoch, long lastIndex, long commitIndex, List<String> tail, String notice, List<EntrySummary> entries, List<LogLine> earlier) {
    }

    /** One monitored peer. */
    public record Heard(String uid, long ageMs) { }

    /**
     * The inside of each protocol.
     *
     * @param allowFaults   it accepts injected faults
     * @param heartbeatMs   period of its heartbeats
     * @param elections     of the ring and, where it serves one, of its auction
     * @param link          its link layer
     * @param ringLog       null while it is in no ring
     * @param auctionLog    null while it serves no auction
     * @param participants  clients that hear its auction's total order from it; -1 unless it is an active
     * @param suspicionWhys why it suspects whom
     * @param supervised    true if it is restarted after a kill, and can be kept down; otherwise null
     * @param faults        the injected faults with their remaining times; null if there are none
     * @param hostName      the name of its machine; null if the operating system does not tell
     * @param otherAuctions the auctions that it serves beside the one in its status; null if there are none
     * @param ringSize      the number of members in its view; 0 if it has no view or does not say
     */
    public record Details(boolean allowFaults, long heartbeatMs, List<ElectionReport> elections, LinkReport link, LogReport ringLog, LogReport auctionLog,
                          int participants, List<Doubt> suspicionWhys, Boolean supervised, List<InjectedFault> faults, String hostName, List<OtherAuction> otherAuctions, int ringSize) {
    }

    /** A further auction of a node, with the fields that a status and its details have for the first. */
    public record OtherAuction(String auctionId, @JsonAdapter(FallbackJson.class) Duty role, LogStatus auction, LogReport auctionLog, ElectionReport election, int participants) { }

    /** Returns this status, followed by one for each further auction, as if the node served only that. */
    public List<NodeStatus> perAuction() {
        if (details == null || details.otherAuctions() == null) {
            return List.of(this);
        }
        return Stream.concat(Stream.of(this), details.otherAuctions().stream()
            .filter(other -> other != null && other.auctionId() != null && other.role() != null && other.election() != null).map(this::about)).toList();
    }

    private NodeStatus about(OtherAuction other) {
        Details own = new Details(details.allowFaults(), details.heartbeatMs(), List.of(other.election()), details.link(), details.ringLog(), other.auctionLog(),
            other.participants(), details.suspicionWhys(), details.supervised(), details.faults(), details.hostName(), null, details.ringSize());
        return new NodeStatus(uid, name, address, incarnation, phase, other.role(), other.auctionId(), view, epoch, inm, caretaker, successor, predecessor, suspicions,
            election, ringLog, other.auction(), lastHeardMs, datagramsSent, datagramsResent, sentAtMs, own);
    }

    /** Returns this status with other injected faults. It must have details. */
    public NodeStatus withFaults(List<InjectedFault> faults) {
        Details own = new Details(details.allowFaults(), details.heartbeatMs(), details.elections(), details.link(), details.ringLog(), details.auctionLog(),
            details.participants(), details.suspicionWhys(), details.supervised(), faults, details.hostName(), details.otherAuctions(), details.ringSize());
        return new NodeStatus(uid, name, address, incarnation, phase, role, auctionId, view, epoch, inm, caretaker, successor, predecessor, suspicions,
            election, ringLog, auction, lastHeardMs, datagramsSent, datagramsResent, sentAtMs, own);
    }

    /** Returns true if the node is a member of a ring. */
    public boolean isMember() {
        return phase == NodePhase.MEMBER;
    }

    /** Returns true if the node takes part in an election of the ring. */
    public boolean isElecting() {
        return election != null && election != ElectionState.IDLE;
    }

    /** Returns this incarnation of the node. */
    public NodeRef ref() {
        return new NodeRef(Uid.parseHex(uid), incarnation, Address.parse(address), name, ProcessIdentity.UNKNOWN);
    }

    /** Returns the injected faults that are still due this long after the status was sent, with their remaining times. */
    public List<InjectedFault> faultsAfter(long ageMs) {
        return details == null || details.faults() == null ? List.of() : details.faults().stream()
            .filter(fault -> fault != null && fault.kind() != null && fault.forMs() > ageMs).map(fault -> fault.lasting(fault.forMs() - ageMs)).toList();
    }

    /** One election as {@code protocol.election.ElectionStatus} describes it; uids as 16 hex digits, empty for nobody. */
    public record ElectionReport(long group, String state, String view, long epoch, boolean candidate, String best, String leader, int passed,
                                 int swallowed, int hops, String successor, String because) { }

    /**
     * What {@code protocol.link.LinkCounters} has counted, and the way to the successor.
     *
     * @param successorRoundTripMicros smoothed; 0 while there is none
     */
    public record LinkReport(long received, long delivered, long duplicates, long acksAlone, long malformed, long windowFull, int links,
                             long successorRoundTripMicros) { }

    /**
     * One replicated log beyond its tail.
     *
     * @param promisedEpoch lower ones are refused
     * @param firstIndex    oldest entry kept; what is older is in the snapshot
     * @param holders       what each peer holds, leader only
     * @param endsInMs the time left by an auctioneer's own clock, while its auction runs; otherwise null
     * @param replicas null on a follower that has a leader, because the leader's table says more
     * @param state the node's part in the group; null in a recording from before version 0.7
     * @param deliveries the clients of an auctioneer; null on other nodes, and in a recording from before version 0.11
     */
    public record LogReport(long promisedEpoch, long firstIndex, String leader, List<Holder> holders, Long endsInMs, Replicas replicas, GroupReport.State state, DeliveryReport deliveries) { }

    /** @param heldIndex -1 while unknown; {@code lag} in entries */
    public record Holder(String uid, boolean acceptor, boolean up, long heldIndex, long lag) { }

    /** One suspicion in words. */
    public record Doubt(String uid, String why) { }
}

package org.gavel.protocol.monitor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.Uid;

/**
 * What is known of one replicated group. The screens put these facts into words, and count no votes themselves.
 *
 * @param auctionId empty for the manager's group
 * @param group the group's number, or 0 if its nodes do not report it
 * @param title the item's title, or else the auction's ID
 * @param leader the responding node that leads the latest epoch, with or without a quorum; otherwise NOBODY
 * @param members the leader first, and then the others by name
 * @param needed how many voters make a quorum
 * @param isCounted false in a recording of nodes that did not report their voters. All members then stand in for them.
 */
public record GroupAccount(
        String auctionId,
        long group,
        String title,
        GroupState state,
        Uid leader,
        List<GroupMember> members,
        int needed,
        boolean isCounted,
        Remedy remedy) {
    /** Forecasts a group with these voters, all of whose logs are trusted. */
    public static GroupAccount assuming(List<Uid> nodes, Predicate<Uid> responds) {
        List<GroupMember> voters = nodes.stream()
                .map(node -> new GroupMember(
                        node,
                        node.shortForm(),
                        GroupMember.Vote.VOTES,
                        responds.test(node) ? NodePresence.RESPONDING : NodePresence.SILENT,
                        Optional.empty(),
                        0))
                .toList();
        Quorum.Tally<GroupMember> tally = Quorum.majority(voters, GroupMember::counts);
        return new GroupAccount(
                "",
                0,
                "",
                tally.isReached() ? GroupState.ELECTING : GroupState.PAUSED,
                Uid.NOBODY,
                voters,
                tally.needed(),
                true,
                Remedy.NONE);
    }

    /** Adds the ends of the members' logs, which the count does not need. */
    public GroupAccount withLogs(Map<Uid, NodeStatus.LogStatus> logs) {
        List<GroupMember> shown = members.stream()
                .map(one -> new GroupMember(
                        one.uid(),
                        one.name(),
                        one.vote(),
                        one.presence(),
                        Optional.ofNullable(logs.get(one.uid())),
                        one.seenMsAgo()))
                .toList();
        return new GroupAccount(auctionId, group, title, state, leader, shown, needed, isCounted, remedy);
    }

    public boolean isOfRing() {
        return auctionId.isEmpty();
    }

    public List<GroupMember> voters() {
        return members.stream().filter(GroupMember::isVoter).toList();
    }

    public Optional<GroupMember> member(Uid node) {
        return members.stream().filter(member -> member.uid().equals(node)).findFirst();
    }

    /** Returns the voters that count now. */
    public List<GroupMember> present() {
        return members.stream().filter(GroupMember::counts).toList();
    }

    public List<GroupMember> missing() {
        return members.stream().filter(one -> one.isVoter() && !one.counts()).toList();
    }

    /** Returns how many more voters may fail. */
    public int margin() {
        return Math.max(0, present().size() - needed);
    }

    /** Returns whether the observer sees too few voters for a quorum. */
    public boolean lacksQuorum() {
        return present().size() < needed;
    }

    /** Returns whether it is paused until somebody starts a node. */
    public boolean needsRestart() {
        return isCounted && state == GroupState.PAUSED && remedy.count() > 0;
    }

    /** Counts the votes that would remain if this node failed. */
    public long votesWithout(Uid node) {
        return members.stream()
                .filter(member -> member.counts() && !member.uid().equals(node))
                .count();
    }

    /** Counts the responding voters on one side of a partition. */
    public long votesAmong(List<Uid> side) {
        return members.stream()
                .filter(member -> member.vote() == GroupMember.Vote.VOTES
                        && member.presence().isHeard())
                .filter(member -> side.contains(member.uid()))
                .count();
    }

    /** The votes matter too, because a leader takes a few heartbeats to notice a cut that no node reports. */
    public boolean servesAmong(List<Uid> side) {
        return state == GroupState.SERVING && side.contains(leader) && (!isCounted || votesAmong(side) >= needed);
    }
}

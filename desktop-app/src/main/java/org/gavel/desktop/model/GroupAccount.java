package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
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
        State state,
        Uid leader,
        List<GroupMember> members,
        int needed,
        boolean isCounted,
        Remedy remedy) {
    /** Whether the group commits entries, which for an auction means that it takes bids. */
    public enum State {
        SERVING,
        /** A quorum responds, but no leader serves yet. */
        ELECTING,
        /** No quorum can exist, not even among the nodes that the app does not hear. */
        PAUSED,
        /** It may be paused, or serving where the app cannot see it. */
        UNKNOWN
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

    /** Divides the voters into those that count now and the others. */
    public Quorum.Tally<GroupMember> tally() {
        Quorum.Tally<GroupMember> all = Quorum.majority(voters(), GroupMember::counts);
        return new Quorum.Tally<>(all.present(), all.missing(), needed);
    }

    /** Returns whether the app sees too few voters for a quorum. */
    public boolean lacksQuorum() {
        return !tally().isReached();
    }

    /** Returns whether it is paused until somebody starts a node. */
    public boolean needsRestart() {
        return isCounted && state == State.PAUSED && remedy.count() > 0;
    }

    /** Counts the votes that would remain if this node failed. */
    public long votesWithout(Uid node) {
        return members.stream()
                .filter(member -> member.counts() && !member.uid().equals(node))
                .count();
    }

    /** Counts the responding voters on one side of a partition. */
    long votesAmong(List<Uid> side) {
        return members.stream()
                .filter(member -> member.vote() == GroupMember.Vote.VOTES
                        && member.presence().isHeard())
                .filter(member -> side.contains(member.uid()))
                .count();
    }

    /** The votes matter too, because a leader takes a few heartbeats to notice a cut that no node reports. */
    boolean servesAmong(List<Uid> side) {
        return state == State.SERVING && side.contains(leader) && (!isCounted || votesAmong(side) >= needed);
    }
}

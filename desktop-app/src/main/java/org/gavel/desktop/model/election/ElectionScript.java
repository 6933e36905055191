package org.gavel.desktop.model.election;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.explain.Nomination;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;

/**
 * The steps of an election as far as they are known. A newer script with the same ID replaces this one.
 *
 * @param id identifies the election for as long as the feed is open
 * @param group the ring's group or an auction's
 * @param auctionId the auction whose auctioneer is elected; empty for a manager, or if the auction is unknown
 * @param cause what happened to the previous leader
 * @param shutDown whether the previous leader announced its shutdown
 * @param former the previous leader, or NOBODY
 * @param leader the new leader; NOBODY until the election has finished
 * @param nominees the nodes that may already be leading, and must not be shown so before the last step
 * @param candidates the candidates in the election's record; empty until it has finished
 * @param relays the nodes that passed tokens on without being candidates
 * @param members the living nodes of the group just before the election
 * @param nomination the winner's nomination, or null if it has not been reported
 * @param formerEpoch the last known epoch of the previous leader, or 0
 * @param endedMs when the new leader began to serve, on the feed's clock
 * @param steps at least one step; those of a finished election end with {@link Stage#LEADER}
 */
public record ElectionScript(
        long id,
        long group,
        String auctionId,
        Cause cause,
        boolean shutDown,
        Uid former,
        Uid leader,
        Set<Uid> nominees,
        Set<Uid> candidates,
        Set<Uid> relays,
        Set<Uid> members,
        Nomination nomination,
        long formerEpoch,
        long endedMs,
        List<Step> steps)
        implements Script {
    /** Returns this script with the steps of the election's story. */
    ElectionScript toldBy(Election story) {
        ElectionEvidence evidence = new ElectionEvidence(group, former, leader, story.events());
        return new ElectionScript(
                id,
                group,
                auctionId,
                evidence.cause(),
                evidence.isShutDown(),
                former,
                leader,
                nominees,
                candidates,
                relays,
                members,
                nomination,
                formerEpoch,
                endedMs,
                story.steps());
    }

    @Override
    public boolean isFinished() {
        return !leader.isNobody();
    }

    /** Returns whether the previous leader has won again. */
    public boolean isReElection() {
        return isFinished() && leader.equals(former);
    }

    /** Returns why the nodes with higher IDs did not win, apart from a previous leader that failed. */
    public HigherIds higherIds(Collection<Uid> nodes, Collection<Uid> dead) {
        return HigherIds.of(nomination, nodes, members)
                .withDead(dead)
                .except((node, reason) -> cause.isFailure() && node.equals(former));
    }

    public boolean isOfRing() {
        return group == Links.RING_GROUP;
    }

    /** Returns "manager" or "auctioneer". */
    public String office() {
        return isOfRing() ? "manager" : "auctioneer";
    }
}

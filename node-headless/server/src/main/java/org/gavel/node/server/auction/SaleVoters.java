package org.gavel.node.server.auction;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;

/**
 * Gives a sale the same voters as its event (rules.md). A silent voter keeps its place. A new one, or one that has lost
 * its log, is a learner until it has caught up.
 */
final class SaleVoters implements Staffing {
    private final NodeContext context;
    private final Auctions.Listener node;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;
    private final Roster roster;
    private final DirectoryView directory;
    private final AuctioneerElection election;
    private final Map<Uid, Acceptor> learners = new LinkedHashMap<>();
    private final Set<Uid> caughtUp = new HashSet<>();

    SaleVoters(
            NodeContext context,
            Auctions.Listener node,
            AuctionReplica replica,
            Roster roster,
            DirectoryView directory,
            AuctioneerElection election) {
        this.context = context;
        this.node = node;
        this.replica = replica;
        this.roster = roster;
        this.directory = directory;
        this.election = election;
        log = replica.log();
    }

    @Override
    public void start() {
        dropLearners(learner -> true);
    }

    @Override
    public void onLost(NodeRef member) {
        onLinkClosed(member.peer());
    }

    @Override
    public void onLinkClosed(PeerId peer) {
        dropLearners(learner -> learner.node().peer().equals(peer));
    }

    private void dropLearners(Predicate<Acceptor> isDone) {
        for (Acceptor learner : learners.values().stream().filter(isDone).toList()) {
            Uid uid = learner.node().uid();
            learners.remove(uid);
            caughtUp.remove(uid);
            log.removeLearner(uid);
        }
    }

    @Override
    public void onReplacement(AuctionMessage.Replacement offer) {
        NodeRef member = offer.node();
        Acceptor learner = member == null ? null : new Acceptor(member, offer.logId());
        if (learner != null && !learner.equals(learners.put(member.uid(), learner))) {
            caughtUp.remove(member.uid());
            roster.add(member);
            log.peerUp(member);
            log.addLearner(member, offer.logId());
        }
    }

    @Override
    public void onCaughtUp(NodeRef learner) {
        caughtUp.add(learner.uid());
        reconfigureIfNeeded();
    }

    /** A ring state that has not recorded this auctioneer yet may be older than the one that its predecessor obeyed. */
    private boolean knowsVoters() {
        return log.isServing() && directory.epoch() == log.epoch();
    }

    private boolean isVoter(NodeRef member) {
        return node.ringState().event().profile().isVoter(member.uid());
    }

    @Override
    public void review() {
        if (log.isServing()
                && directory.epoch() == log.epoch()
                && directory.auctioneer() != null
                && !directory.isAuctioneer(context.self().uid())) {
            // A node whose data was rolled back has used this epoch too, so the manager accepts only a later one.
            log.outdatedBy(log.epoch() + 1);
        }
        if (!knowsVoters()) {
            return;
        }
        reconfigureIfNeeded();
        if (node.inm() != null && lacksVoter()) {
            context.links()
                    .send(
                            node.inm(),
                            replica.number(),
                            new AuctionMessage.NeedMember(replica.auctionId(), log.epoch(), uids(wanted()), List.of()));
        }
        if (!isVoter(context.self()) && log.isDoneWithout(context.self())) {
            election.start("the auctioneer is leaving the event");
        }
    }

    private boolean lacksVoter() {
        List<Uid> present = uids(wanted());
        return node.ringState().event().voters().stream()
                .anyMatch(voter ->
                        !present.contains(voter.uid()) && !context.health().isDead(voter));
    }

    /** Returns the voters that have the log, whether or not they respond. */
    private List<Acceptor> wanted() {
        Map<Uid, Acceptor> replicas = new LinkedHashMap<>();
        for (Acceptor acceptor : log.committedConfiguration().acceptors()) {
            if (!log.replicas().isGone(acceptor) && !node.isKnownEnded(acceptor.node())) {
                replicas.put(acceptor.node().uid(), acceptor);
            }
        }
        learners.values().stream()
                .filter(learner -> caughtUp.contains(learner.node().uid()))
                .forEach(learner -> replicas.put(learner.node().uid(), learner));
        if (!log.committedConfiguration().contains(context.self().uid(), log.logId())) {
            replicas.put(context.self().uid(), new Acceptor(context.self(), log.logId()));
        }
        return replicas.values().stream().filter(one -> isVoter(one.node())).toList();
    }

    @Override
    public void reconfigureIfNeeded() {
        if (!knowsVoters() || log.isReconfiguring()) {
            return;
        }
        Configuration committed = log.committedConfiguration();
        dropLearners(learner ->
                !isVoter(learner.node()) || committed.contains(learner.node().uid(), learner.logId()));
        roster.replace(members(Stream.concat(learners.values().stream(), committed.acceptors().stream())
                .toList()));
        List<Acceptor> wanted = wanted();
        boolean isChanged = !wanted.equals(committed.acceptors())
                || !members(wanted).equals(GroupMembers.parse(committed.payload()));
        // No acceptor goes until most voters have the log, or the sale would depend on fewer computers than the event.
        boolean isEnough = wanted.containsAll(committed.acceptors())
                || Quorum.isMajority(
                        wanted.size(), node.ringState().event().voters().size());
        if (isChanged && isEnough) {
            log.callRoll(wanted, () -> {
                if (knowsVoters() && wanted.equals(wanted())) {
                    log.reconfigure(wanted, GroupMembers.payload(members(wanted)));
                }
            });
        }
    }

    /** An auctioneer without a vote stays a member, so that it can start the election of its successor. */
    private List<NodeRef> members(List<Acceptor> replicas) {
        Map<Uid, NodeRef> members = new LinkedHashMap<>();
        replicas.forEach(one -> members.putIfAbsent(one.node().uid(), one.node()));
        members.putIfAbsent(context.self().uid(), context.self());
        return roster.inRingOrder(List.copyOf(members.values()));
    }

    @Override
    public List<Uid> settledVoters() {
        List<Acceptor> acceptors = log.committedConfiguration().acceptors();
        boolean isSettled = knowsVoters()
                && log.isConfigurationSettled()
                && isVoter(context.self())
                && !lacksVoter()
                && acceptors.equals(wanted());
        return isSettled ? uids(acceptors) : List.of();
    }

    private static List<Uid> uids(List<Acceptor> replicas) {
        return replicas.stream().map(one -> one.node().uid()).toList();
    }
}

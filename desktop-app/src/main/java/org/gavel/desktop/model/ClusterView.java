package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.ElectionsView;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.Beliefs;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Everything that the window shows of the cluster at one moment; immutable.
 *
 * @param nowMs          the feed's clock
 * @param connection     whether anything is heard at all
 * @param nodes          in ring order, dead ones at their old places
 * @param groups         in the order of their auctions' ids
 * @param leaders        who names whom INM
 * @param viewId         the newest installed view, as text; empty before the first
 * @param alive          living nodes
 * @param sides          the parties of a lasting partition, each with its members in ring order; empty while there is one ring
 * @param banners        what a person must know: read-only, two sides, trouble with the feed
 * @param tokens         the messages of the election step on show; empty unless the view is a presented one
 * @param elections      finished and running ones
 * @param lastEvent      the newest that is no heartbeat, or null
 * @param lastSentence   the same in words with its node's name, or empty
 * @param feedAgeMs      since anything was heard; -1 before the first
 * @param eventsPerS     over the last seconds
 * @param eventsDropped  since the feed was opened
 * @param market         items and auctions as the INM tells them
 * @param power          which nodes are switched off or starting
 * @param accounts       the leader, the voters and the state of each group
 * @param episodes       the times in which nodes were down, oldest first
 */
public record ClusterView(long nowMs, Connection connection, List<NodeView> nodes, List<GroupView> groups, Beliefs leaders, String viewId,
                          int alive, List<List<Uid>> sides, List<Banner> banners, List<TokenView> tokens, ElectionsView elections, TraceEvent lastEvent, String lastSentence, long feedAgeMs,
                          double eventsPerS, long eventsDropped, Market market, PowerView power, Accounts accounts, List<NodeEpisode> episodes) {
    /** What is heard. */
    public enum Connection {
        /** Nothing yet: perhaps there is no cluster. */
        SEARCHING,
        /** At least one node is heard. */
        HEARD,
        /** There was a cluster, and nobody is heard any more: everything shown is stale. */
        LOST
    }

    public static final ClusterView EMPTY = new ClusterView(0, Connection.SEARCHING, List.of(), List.of(), Beliefs.NONE, "", 0,
        List.of(), List.of(), List.of(), ElectionsView.NONE, null, "", -1, 0, 0, Market.NONE, PowerView.NONE, Accounts.of(List.of(), PowerView.NONE, Market.NONE), List.of());

    public ClusterView {
        nodes = List.copyOf(nodes);
        groups = List.copyOf(groups);
        sides = sides.stream().map(List::copyOf).toList();
        banners = List.copyOf(banners);
        tokens = List.copyOf(tokens);
    }

    /** Returns this view with other nodes and elections. */
    public ClusterView with(List<NodeView> newNodes, ElectionsView newElections) {
        return new ClusterView(nowMs, connection, newNodes, groups, leaders, viewId, alive, sides, banners, tokens, newElections, lastEvent, lastSentence, feedAgeMs,
            eventsPerS, eventsDropped, market, power, accounts, episodes);
    }

    /** Returns this view with the messages of an election's step. */
    public ClusterView with(List<TokenView> newTokens) {
        return new ClusterView(nowMs, connection, nodes, groups, leaders, viewId, alive, sides, banners, newTokens, elections, lastEvent, lastSentence, feedAgeMs,
            eventsPerS, eventsDropped, market, power, accounts, episodes);
    }

    public Optional<NodeView> node(Uid uid) {
        return nodes.stream().filter(node -> node.uid().equals(uid)).findFirst();
    }

    /** A node's name, or the short form of its uid where it is not known. */
    public String nameOf(Uid uid) {
        return node(uid).map(NodeView::name).or(() -> elections.nameOf(uid)).orElse(uid.shortForm());
    }

    public Optional<GroupView> group(String auctionId) {
        return groups.stream().filter(group -> group.auctionId().equals(auctionId)).findFirst();
    }

    /** Returns whether every screen shows the node as responding. One that others suspect does while its heartbeats arrive. */
    public boolean responds(NodeView node) {
        return node.presence(power) == NodePresence.RESPONDING && !node.uid().equals(elections.scene().suspect());
    }

    public int responding() {
        return (int) nodes.stream().filter(this::responds).count();
    }

    /** Returns whether some nodes may be silent only because the app itself is cut off, or was a moment ago. */
    public boolean isCutOff() {
        return nodes.stream().anyMatch(NodeView::isOutOfReach);
    }

    /** Returns whether the auction may be taking bids that the app does not learn of. */
    public boolean isOutOfReach(AuctionInfo info) {
        return !info.status().isOver() && accounts.auction(info).map(account -> account.state() == GroupState.UNKNOWN)
                .orElse(info.standsStill() || isStale() && power.equals(PowerView.NONE));
    }

    public boolean isStale() {
        return connection == Connection.LOST;
    }

    /** Returns why the nodes of this view that have higher IDs did not win an election. */
    public HigherIds higherIds(ElectionScript script) {
        List<Uid> dead = nodes.stream()
            .filter(node -> !script.auctionId().isEmpty() && node.auctionId().equals(script.auctionId()))
            .filter(node -> !node.health().isLiving() && !node.isOutOfReach() && nowMs - node.downMs() <= script.endedMs())
            .map(NodeView::uid).toList();
        return script.higherIds(nodes.stream().map(NodeView::uid).toList(), dead);
    }

    /** Returns this view with the roles that its nodes have in this auction. An empty ID stands for the manager's group. */
    public ClusterView in(String auctionId) {
        List<NodeView> members = nodes.stream().map(node -> node.in(auctionId)).toList();
        return IntStream.range(0, nodes.size()).allMatch(i -> members.get(i) == nodes.get(i)) ? this : with(members, elections);
    }
}

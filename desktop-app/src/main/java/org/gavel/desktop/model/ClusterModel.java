package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionHistory;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.election.ElectionSource;
import org.gavel.desktop.model.election.ElectionTracker;
import org.gavel.desktop.model.election.ElectionsView;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.LogCells;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Makes of what a feed has gathered what the window shows. Knows no control and no clock but the feed's; single-threaded, on the pump's
 * thread.
 */
public final class ClusterModel {
    /** A heartbeat's period where a node does not say it. */
    public static final long HEARTBEAT_MS = 2_000;
    /** After so many missed beats a node is not shown alive any more. */
    public static final int MISSED_BEATS = 2;
    /** A dead node that is no member of the ring any more stays in the picture for so long. */
    public static final long GHOST_MS = 120_000;
    /** Two nodes' words within so long of each other tell of the same moment. */
    static final long TOLD_MS = 300;
    /** Beyond the beat itself: the network and the pump take their time. */
    static final long GRACE_MS = 400;

    private final RingOrder ringOrder;
    private final EventRate rate = new EventRate();
    private final ElectionTracker tracker = new ElectionTracker();
    private final NodeNameIndex nodeNames = new NodeNameIndex();
    private final Sides sides = new Sides();
    private NodeHistory history = new NodeHistory();
    private final OwnReach reach = new OwnReach();
    private final SlowStarts starts = new SlowStarts();
    private final ElectionSource elections;
    private long heardMs = -1;
    private TraceEvent lastEvent;
    private Accounts accounts = ClusterView.EMPTY.accounts();
    private Predicate<Uid> restartable = uid -> false;

    public ClusterModel() {
        this(new ElectionHistory());
    }

    /** @param elections who knows them */
    public ClusterModel(ElectionSource elections) {
        this(elections, List.of());
    }

    /** @param seats the nodes' uids in the order of their seats, as far as a recording knows them in advance */
    public ClusterModel(ElectionSource elections, List<String> seats) {
        this.elections = elections;
        ringOrder = new RingOrder(seats);
    }

    /** Keeps the dead nodes that the user can restart in the picture until they are dismissed. */
    public void keepRestartable(NodeCommands commands) {
        restartable = uid -> commands.whyNoRestart(uid).isEmpty();
    }

    /** Takes in a frame, and gives the picture of its moment. */
    public ClusterView absorb(FeedFrame frame) {
        if (frame.reset()) {
            clear();
        }
        long now = frame.nowMs();
        Map<String, NodeReport> reports = new TreeMap<>();
        AbsentMachines.addTo(frame).stream().filter(report -> !isGhost(report, frame) || hasVote(report) || restartable.test(Uid.parseHex(report.status().uid())))
            .forEach(report -> reports.put(report.status().uid(), report));
        frame.nodes().forEach(report -> heardMs = Math.max(heardMs, report.heardMs()));
        rate.add(now, frame.events().size());
        Map<Uid, String> names = names(reports);
        names.forEach(nodeNames::learn);
        if (frame.past() > 0) {
            // The feed has jumped, so the elections that were running are long over.
            tracker.clear();
        }
        elections.learnNames(frame.nodes(), frame.market());
        elections.addPastEvents(frame.remembered(), now);
        reports.forEach((uid, report) -> history.add(report, names.get(Uid.parseHex(uid))));
        frame.remembered().forEach(event -> history.add(event, now));
        for (int i = 0; i < frame.events().size(); i++) {
            TraceEvent event = frame.events().get(i);
            lastEvent = Sentences.isNews(event) ? event : lastEvent;
            history.add(event, now);
            elections.add(event);
            if (i >= frame.past()) {
                tracker.add(event, now);
            }
        }
        List<Election> finished = elections.until(now);
        history.add(finished);
        reach.update(reports.values(), now);
        InstalledView newest = InstalledView.newest(speakers(reports, now), frame.market().status());
        List<NodeStatus> witnesses = reports.values().stream().filter(report -> ownHealth(report, now) == NodeHealth.ALIVE).map(NodeReport::status)
            .filter(status -> status.isMember()).toList();
        Set<String> acquitted = acquitted(reports, witnesses, now);
        Map<String, MembersVerdict> givenUp = givenUp(reports, witnesses, newest, now);
        givenUp.keySet().removeAll(acquitted);
        Map<String, NodeHealth> health = health(reports, givenUp, now);
        acquitted.forEach(uid -> health.put(uid, NodeHealth.ALIVE));
        List<NodeView> nodes = nodes(reports, names, health, givenUp, now);
        int alive = (int) nodes.stream().filter(node -> node.health().isLiving()).count();
        List<NodeView> living = nodes.stream().filter(node -> node.health().isLiving()).toList();
        List<GroupView> groups = groups(nodes, frame);
        PowerView power = starts.mark(PowerView.from(reports.values()), now);
        accounts = Accounts.of(nodes, power, frame.market());
        List<Banner> banners = sides.banners(nodes, accounts, names, power, frame);
        ElectionsView known = new ElectionsView(finished, tracker.update(ReportedGroups.offices(nodes), finished, now, nodeNames), ElectionScene.NONE);
        ClusterView view = new ClusterView(now, connection(nodes), nodes, groups, ReportedGroups.ofManager(living), newest.id(), alive,
            sides.lasting(), banners, List.of(), known, lastEvent, Sentences.of(lastEvent, names),
            heardMs < 0 ? -1 : Math.max(0, now - heardMs), rate.perSecond(), frame.eventsDropped(), frame.market(), power, accounts, history.all());
        return InjectedFaults.of(view).partition().fromEachSide(view);
    }

    /** Dead for long, and no member of the ring any more. While nobody at all is heard, everyone stays. */
    private static boolean isGhost(NodeReport report, FeedFrame frame) {
        boolean anyHeard = frame.nodes().stream().anyMatch(other -> !other.isLost());
        return report.isLost() && report.power() == NodePower.ON && anyHeard && frame.nowMs() - report.lostMs() > GHOST_MS && (frame.market().status() == null
            || frame.market().status().nodes().stream().noneMatch(node -> node.uid().equals(report.status().uid())));
    }

    /** An auction may wait for a node long after the ring has evicted it. */
    private boolean hasVote(NodeReport report) {
        Uid uid = Uid.parseHex(report.status().uid());
        return accounts.auctions().stream().anyMatch(auction -> auction.isCounted() && auction.member(uid).isPresent());
    }

    private void clear() {
        ringOrder.clear();
        rate.clear();
        tracker.clear();
        elections.clear();
        sides.clear();
        history = new NodeHistory();
        reach.clear();
        heardMs = -1;
        lastEvent = null;
    }

    private static Map<Uid, String> names(Map<String, NodeReport> reports) {
        Map<Uid, String> names = new LinkedHashMap<>();
        reports.forEach((uid, report) -> names.put(Uid.parseHex(uid), PlainText.line(report.status().name())));
        return NodeNames.distinct(names);
    }

    // ---------------------------------------------------------------- health

    /** While nobody is heard, what was known last. */
    private static List<NodeStatus> speakers(Map<String, NodeReport> reports, long now) {
        List<NodeStatus> heard = reports.values().stream().filter(report -> ownHealth(report, now) == NodeHealth.ALIVE).map(NodeReport::status).toList();
        return heard.isEmpty() ? reports.values().stream().filter(report -> !report.isLost()).map(NodeReport::status).toList() : heard;
    }

    /** Returns the nodes that the app hears on time, and whose silence is reported only by nodes that are cut off themselves. */
    private Set<String> acquitted(Map<String, NodeReport> reports, List<NodeStatus> witnesses, long now) {
        Contacts contacts = new Contacts(witnesses, GRACE_MS);
        Set<String> acquitted = new HashSet<>();
        for (NodeStatus node : contacts.areKnown() ? witnesses : List.<NodeStatus>of()) {
            Uid uid = Uid.parseHex(node.uid());
            List<Witness> verdicts = history.open(uid).witnesses().stream().filter(Witness::hasVerdict).toList();
            boolean crashed = history.open(uid).cause() == DownCause.SHUT_DOWN || !history.hasMoved(uid) && verdicts.stream().anyMatch(Witness::showsCrash);
            Set<String> accusers = verdicts.stream().map(verdict -> verdict.uid().toString()).collect(Collectors.toCollection(HashSet::new));
            witnesses.stream().filter(other -> other.suspicions() != null && other.suspicions().contains(node.uid())).forEach(other -> accusers.add(other.uid()));
            if (!accusers.isEmpty() && !isOverdue(reports.get(node.uid()), now) && !crashed && contacts.areCutOff(accusers)) {
                acquitted.add(node.uid());
            }
        }
        return acquitted;
    }

    private static boolean isOverdue(NodeReport report, long now) {
        return isOverdue(report.status(), now - report.heardMs());
    }

    /** Returns whether a status of this age should have been followed by the next. */
    public static boolean isOverdue(NodeStatus status, long ageMs) {
        return ageMs > heartbeatMs(status) + GRACE_MS;
    }

    private Map<String, MembersVerdict> givenUp(Map<String, NodeReport> reports, List<NodeStatus> members, InstalledView newest, long now) {
        Map<String, MembersVerdict> givenUp = new LinkedHashMap<>();
        reports.forEach((uid, report) -> MembersVerdict.on(report, history, members, newest, now).ifPresent(verdict -> givenUp.put(uid, verdict)));
        return givenUp;
    }

    private static Map<String, NodeHealth> health(Map<String, NodeReport> reports, Map<String, MembersVerdict> givenUp, long now) {
        Map<String, NodeHealth> health = new LinkedHashMap<>();
        reports.forEach((uid, report) -> health.put(uid, report.isLost() || !givenUp.containsKey(uid) ? ownHealth(report, now) : givenUp.get(uid).health()));
        for (NodeReport witness : reports.values()) {
            if (health.get(witness.status().uid()) == NodeHealth.ALIVE && witness.status().suspicions() != null) {
                witness.status().suspicions().forEach(suspect ->
                    health.computeIfPresent(suspect, (uid, before) -> before == NodeHealth.DEAD ? before : NodeHealth.SUSPECTED));
            }
        }
        return health;
    }

    private static NodeHealth ownHealth(NodeReport report, long now) {
        if (report.isLost()) {
            return NodeHealth.DEAD;
        }
        return isLate(report.status(), now - report.heardMs()) ? NodeHealth.LATE : NodeHealth.ALIVE;
    }

    static boolean isLate(NodeStatus status, long ageMs) {
        return ageMs > MISSED_BEATS * heartbeatMs(status) + GRACE_MS;
    }

    /** Returns the period of a node's heartbeats. */
    public static long heartbeatMs(NodeStatus status) {
        return status.details() == null || status.details().heartbeatMs() <= 0 ? HEARTBEAT_MS : status.details().heartbeatMs();
    }

    private ClusterView.Connection connection(List<NodeView> nodes) {
        if (nodes.stream().anyMatch(node -> node.health() == NodeHealth.ALIVE || node.health() == NodeHealth.SUSPECTED)) {
            return ClusterView.Connection.HEARD;
        }
        return nodes.isEmpty() ? ClusterView.Connection.SEARCHING : ClusterView.Connection.LOST;
    }

    // ---------------------------------------------------------------- nodes

    private List<NodeView> nodes(Map<String, NodeReport> reports, Map<Uid, String> names, Map<String, NodeHealth> health, Map<String, MembersVerdict> givenUp, long now) {
        Map<String, NodeStatus> known = new LinkedHashMap<>();
        Map<String, NodeStatus> living = new LinkedHashMap<>();
        reports.forEach((uid, report) -> {
            known.put(uid, report.status());
            if (health.get(uid).isLiving()) {
                living.put(uid, report.status());
            }
        });
        Map<Served, LogCells> logs = logs(reports);
        Map<Served, Long> newestWordMs = new LinkedHashMap<>();
        reports.values().forEach(report -> newestWordMs.merge(Served.by(report.status()), report.heardMs(), Math::max));
        List<NodeView> nodes = new ArrayList<>();
        for (String uid : ringOrder.update(known, living)) {
            NodeReport report = reports.get(uid);
            boolean old = report.heardMs() + TOLD_MS < newestWordMs.get(Served.by(report.status()));
            Role role = ReportedGroups.hasSuccessor(report.status(), living.values()) && health.get(uid).isLiving() ? Role.FORMER : Role.of(report.status().role());
            nodes.add(node(report, names.get(Uid.parseHex(uid)), role, health.get(uid), givenUp.get(uid), logs, old, now));
        }
        return nodes;
    }

    /** Returns what is known against a node, after noting the verdict by which it is dead. */
    private NodeEpisode episode(Uid uid, NodeReport report, NodeHealth health, MembersVerdict verdict) {
        if (report.power() == NodePower.ABSENT) {
            return NodeEpisode.NONE.with(report.lostCause(), true);
        } else if (health.isLiving()) {
            return verdict == null ? history.open(uid) : history.open(uid).with(verdict.cause(), false);
        } else if (verdict != null && verdict.cause() != DownCause.SHUT_DOWN) {
            history.add(uid, new NodeSign.Down(verdict.sinceMs(), verdict.cause()));
        }
        return history.lastDown(uid);
    }

    private NodeView node(NodeReport report, String name, Role role, NodeHealth health, MembersVerdict verdict, Map<Served, LogCells> logs, boolean old, long now) {
        NodeStatus status = report.status();
        long age = Math.max(0, now - report.heardMs());
        Uid uid = Uid.parseHex(status.uid());
        List<LogCell> cells = status.auction() == null || status.auctionId().isEmpty() ? List.of() : logs.get(Served.by(status)).of(status.auction(), old);
        boolean electing = health.isLiving() && status.isElecting();
        double beat = health.isLiving() ? Math.max(0, 1 - age / (double) heartbeatMs(status)) : 0;
        long downSinceMs = Math.min(report.isLost() ? report.lostMs() : now, verdict == null || health.isLiving() ? now : verdict.sinceMs());
        NodeEpisode episode = episode(uid, report, health, verdict);
        return new NodeView(uid, name, role, status.auctionId(), health, electing, beat, age, Math.max(0, now - downSinceMs),
            episode, reach.isOutOfReach(status.uid(), episode.cause()), cells, status.caretaker(), status);
    }

    private static Map<Served, LogCells> logs(Map<String, NodeReport> reports) {
        Map<Served, List<LogStatus>> copies = new LinkedHashMap<>();
        for (NodeReport report : reports.values()) {
            if (report.status().auction() != null) {
                copies.computeIfAbsent(Served.by(report.status()), id -> new ArrayList<>()).add(report.status().auction());
            }
        }
        Map<Served, LogCells> cells = new LinkedHashMap<>();
        copies.forEach((id, logs) -> cells.put(id, new LogCells(logs)));
        return cells;
    }

    // ---------------------------------------------------------------- groups

    private static List<GroupView> groups(List<NodeView> nodes, FeedFrame frame) {
        Map<Served, List<NodeView>> members = new LinkedHashMap<>();
        NodeView.perAuction(nodes).stream().filter(node -> !node.auctionId().isEmpty())
            .forEach(node -> members.computeIfAbsent(Served.by(node.status()), auction -> new ArrayList<>()).add(node));
        List<GroupView> groups = new ArrayList<>();
        members.forEach((auction, group) -> {
            if (group.stream().anyMatch(node -> node.health().isLiving())) {
                groups.add(group(auction, group, frame));
            }
        });
        // Of two rings' lamp-1 the one first of which the INM that was asked tells.
        groups.sort(Comparator.comparing(GroupView::auctionId).thenComparing(group -> group.priceCents() < 0));
        return groups;
    }

    private static GroupView group(Served auction, List<NodeView> members, FeedFrame frame) {
        List<NodeView> actives = members.stream().filter(node -> node.role() == Role.ACTIVE && node.health().isLiving()).toList();
        NodeView active = !actives.isEmpty() ? actives.get(0) : members.stream().filter(node -> node.leadsAuction() && node.health().isLiving()).findFirst().orElse(null);
        AuctionInfo info = frame.market().list() == null ? null
            : frame.market().list().auctions().stream().filter(auction::isThatOf).findFirst().orElse(null);
        return new GroupView(auction.auctionId(), members.stream().map(NodeView::uid).toList(), active == null ? Uid.NOBODY : active.uid(), active == null,
            GroupView.followersOf(active, members), GroupView.noticeOf(actives), info == null || !info.isReported() ? -1 : info.bidding().priceCents(),
            info == null ? 0 : info.bidding().bids());
    }
}

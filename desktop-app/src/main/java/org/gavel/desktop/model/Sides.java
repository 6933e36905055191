package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.banner.CatalogueBanner;
import org.gavel.desktop.model.banner.LimitBanner;
import org.gavel.desktop.model.banner.MachineRiskBanner;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodePresence;

/** Two sides of a partition, a side without majority, and trouble with the feed: said in a line across the screen. */
final class Sides {
    /** Views travel: only a disagreement that lasts is a partition. */
    static final long LASTING_MS = 3_000;

    private long disagreeSinceMs = -1;
    private long readOnlySinceMs = -1;
    private Map<String, List<NodeView>> sides = Map.of();
    private boolean lasting;
    private List<List<Uid>> connected = List.of();
    private long certainAtMs;
    private List<List<Uid>> confirmed = List.of();
    private final MachineRiskBanner machineRisk = new MachineRiskBanner();
    private final QuorumBanners quorums = new QuorumBanners();

    List<Banner> banners(List<NodeView> all, Accounts accounts, Map<Uid, String> names, PowerView power, FeedFrame frame) {
        List<NodeView> living = all.stream().filter(node -> node.health().isLiving()).toList();
        long now = frame.nowMs();
        List<Banner> banners = new ArrayList<>();
        if (!frame.trouble().isEmpty()) {
            banners.add(Banner.of(Banner.Kind.WARNING, frame.trouble()));
        }
        boolean managed = living.stream().anyMatch(node -> node.role() == Role.INM);
        boolean starting = power.isStarting() && power.slow().isEmpty() && !managed;
        boolean allOff = power.isCut() && living.isEmpty()
            && all.stream().map(node -> node.presence(power)).allMatch(presence -> presence == NodePresence.DOWN || presence == NodePresence.STARTING);
        // The banner of a partial power cut does not explain the other nodes' silence, so the groups must still give their advice.
        boolean noneHeard = !power.isCut() && !all.isEmpty() && all.stream().noneMatch(node -> node.health() == NodeHealth.ALIVE || node.health() == NodeHealth.SUSPECTED);
        if (power.isCut()) {
            banners.add(Banner.of(Banner.Kind.POWER_OFF, powerOff(power, allOff, all.size())));
        } else if (starting) {
            banners.add(Banner.of(Banner.Kind.NOTICE, "Nodes are starting. Auctions resume when a quorum is back."));
        } else if (noneHeard) {
            banners.add(Banner.of(Banner.Kind.WARNING, whyNoneResponds(all, accounts.ring(), power)));
        }
        if (frame.market().list() != null && frame.market().list().warning() != null) {
            banners.add(Banner.of(Banner.Kind.WARNING, frame.market().list().warning()));
        }
        if (starting || allOff || noneHeard) {
            // The manager's last answer is outdated, and nodes that are still looking for each other are no partition.
            clear();
            return banners;
        }
        if (all.stream().anyMatch(NodeView::isOutOfReach)) {
            // The votes that the app can count say little then, and the nodes that it misses may be healthy.
            clear();
            boolean injected = all.stream().filter(NodeView::isOutOfReach).allMatch(node -> InjectedFaults.isOnlySilenced(node, power));
            banners.add(Banner.of(Banner.Kind.NO_QUORUM, "This computer hears only " + all.stream().filter(NodeView::isHeard).count() + " of " + all.size()
                + (injected ? " nodes because of the injected faults." : " nodes. Check its network, and then the other machines.")));
            return banners;
        }
        sides = sides(living);
        disagreeSinceMs = sides.size() < 2 ? -1 : disagreeSinceMs < 0 ? now : disagreeSinceMs;
        lasting = disagreeSinceMs >= 0 && now - disagreeSinceMs >= LASTING_MS;
        observeContacts(living, now);
        String told = frame.market().list() == null || frame.market().list().notice() == null || !frame.market().trouble().isEmpty() ? "" : frame.market().list().notice();
        boolean toldOfNoQuorum = !told.isEmpty() && frame.market().list().doubt() != null;
        String details = lasting ? sentence(sides, names) : told;
        boolean readOnly = living.stream().anyMatch(NodeView::readOnly) && !managed;
        readOnlySinceMs = !readOnly ? -1 : readOnlySinceMs < 0 ? now : readOnlySinceMs;
        int machines = frame.market().machines(all.size());
        // A new manager is read-only until its promises arrive. With a majority running, only a lasting state is news.
        GroupAccount ring = accounts.ring();
        boolean tooFew = !ring.isCounted() && ring.lacksQuorum();
        boolean leaderless = tooFew ? readOnly || toldOfNoQuorum : readOnly && now - readOnlySinceMs >= LASTING_MS && ring.state() == GroupState.ELECTING;
        banners.addAll(quorums.update(accounts, now, details));
        if (leaderless) {
            banners.add(new Banner(Banner.Kind.NO_QUORUM, withoutManager(living.size(), machines, tooFew), details));
        } else if (frame.market().missingFounders(living.size()) > 0) {
            banners.add(Banner.of(Banner.Kind.NO_QUORUM, frame.market().founding(living.size())));
        } else if (lasting && !ring.lacksQuorum()) {
            banners.add(new Banner(Banner.Kind.SPLIT, "The network is split. An auction takes bids only on the side that has a majority of its replicas.", details));
        } else if (!told.isEmpty() && !toldOfNoQuorum && !power.isStarting()) {
            banners.add(Banner.of(Banner.Kind.NOTICE, told));
        }
        banners.addAll(CatalogueBanner.of(frame.market()));
        LimitBanner.of(frame.market()).ifPresent(banners::add);
        // What has gone wrong already matters more than what might.
        machineRisk.update(frame.market(), now).filter(risk -> banners.isEmpty()).ifPresent(banners::add);
        return banners;
    }

    /** Only silence that no injected fault explains can be the network's fault. */
    private static String whyNoneResponds(List<NodeView> all, GroupAccount ring, PowerView power) {
        List<NodeView> silent = all.stream().filter(node -> node.cause() == DownCause.SILENT).toList();
        if (!silent.isEmpty()) {
            return silent.stream().allMatch(node -> InjectedFaults.isOnlySilenced(node, power)) ? "No node is responding because of the injected faults."
                : "Connection lost: no node is responding. Check this computer's network, and then the other machines.";
        }
        boolean crashed = all.stream().anyMatch(node -> node.cause() != DownCause.SHUT_DOWN);
        return (crashed ? "All nodes have stopped. " : "All nodes were shut down. ")
            + (ring.remedy().giveUp() ? "Too many logs are lost for a restart to help. Nodes that run with --no-data keep no logs." : "Start them again to continue.");
    }

    private static String powerOff(PowerView power, boolean allOff, int all) {
        return allOff ? "The power is off." : "The power is off on " + power.count(NodePower.OFF) + " of " + all + " nodes.";
    }

    private static String withoutManager(int living, int all, boolean tooFew) {
        return living + " of " + all + (living == 1 ? " nodes is" : " nodes are") + " responding"
            + (tooFew ? ". No auction can be started until more are back." : ", but they have no manager. No auction can be started until they elect one.");
    }

    /** The sides as of the last banners; empty unless they have lasted. */
    List<List<Uid>> lasting() {
        return lasting ? confirmed : List.of();
    }

    /** A node may name the other side's manager for a while, so the sides are read from whom the nodes hear. */
    private void observeContacts(List<NodeView> living, long now) {
        List<NodeView> heard = living.stream().filter(node -> node.isHeard() && node.status().isMember()).toList();
        Contacts contacts = new Contacts(sides.size() < 2 ? List.of() : heard.stream().map(NodeView::status).toList(), ClusterModel.GRACE_MS);
        Stream<List<NodeView>> groups = !contacts.areKnown() ? sides.values().stream()
            : contacts.sides().stream().map(side -> heard.stream().filter(node -> side.contains(node.status().uid())).toList());
        List<List<Uid>> latest = groups.map(side -> side.stream().map(NodeView::uid).toList()).toList();
        // A node that follows a restarted manager is in contact with nobody for three heartbeats.
        certainAtMs = latest.equals(connected) ? certainAtMs : now + (contacts.areKnown() ? 4 * ClusterModel.HEARTBEAT_MS : LASTING_MS);
        connected = latest;
        if (!lasting) {
            confirmed = List.of();
        } else if (now >= certainAtMs && latest.size() == sides.size()
            && !latest.stream().allMatch(side -> confirmed.stream().anyMatch(known -> known.containsAll(side)) && confirmed.size() == latest.size())) {
            confirmed = latest; // A node that has merely died stays on its side.
        }
    }

    /** Members by the INM they name; those that name none are one side, the caretaker's. */
    static Map<String, List<NodeView>> sides(List<NodeView> living) {
        Map<String, List<NodeView>> sides = new LinkedHashMap<>();
        for (NodeView node : living) {
            if (node.health() == NodeHealth.ALIVE && node.status().isMember()) {
                sides.computeIfAbsent(node.status().inm(), inm -> new ArrayList<>()).add(node);
            }
        }
        return sides;
    }

    private static String sentence(Map<String, List<NodeView>> sides, Map<Uid, String> names) {
        StringBuilder text = new StringBuilder("The nodes name different managers: ");
        sides.forEach((inm, members) -> {
            String leader = inm.isEmpty() ? "without a manager" : "with manager " + names.getOrDefault(Uid.parseHex(inm), inm.substring(0, 4));
            text.append(text.charAt(text.length() - 2) == ':' ? "" : "; ").append(String.join(", ", members.stream().map(NodeView::name).toList()))
                .append(" (").append(leader).append(')');
        });
        return text.append('.').toString();
    }

    void clear() {
        machineRisk.clear();
        quorums.clear();
        disagreeSinceMs = -1;
        readOnlySinceMs = -1;
        sides = Map.of();
        lasting = false;
    }
}

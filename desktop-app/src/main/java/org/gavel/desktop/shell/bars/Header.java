package org.gavel.desktop.shell.bars;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.LiveFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.Beliefs;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.text.Plurals;

/**
 * What the header and the window's title say about a cluster. A text is empty if there is nothing to say.
 *
 * @param place where the cluster is
 * @param status the text of the chip, such as "Live"
 * @param nodes how many nodes are responding
 * @param manager whom the nodes name as their manager
 * @param dropped how many events never reached the app
 */
public record Header(
        String cluster, String place, State state, String status, String nodes, Manager manager, String dropped) {
    private static final long OLD_MS = 10_000;

    /** Whether the picture is moving, and where it comes from. */
    public enum State {
        LIVE,
        SIMULATION,
        REPLAY,
        PAUSED,
        NO_QUORUM,
        OUT_OF_REACH,
        POWER_OFF,
        STARTING,
        SEARCHING,
        LOST
    }

    /** How far the header's statement about the manager can be trusted. */
    public enum Agreement {
        AGREED,
        DISPUTED,
        NONE,
        STALE
    }

    /**
     * The manager, as the living nodes report it.
     *
     * @param note follows the text in a quieter colour
     */
    public record Manager(Agreement agreement, String text, String note) {}

    /** Describes the cluster of this feed as it is now. */
    public static Header of(ClusterFeed feed, ClusterView view) {
        State state = state(feed, view);
        boolean any = !view.nodes().isEmpty();
        int machines = view.market().machines(view.nodes().size());
        String nodes = view.responding() + " of " + Plurals.count(machines, "node");
        long dropped = view.eventsDropped();
        return new Header(
                feed.cluster(),
                any && feed instanceof LiveFeed live ? network(live.settings().bind()) : feed.place(),
                state,
                status(state, view),
                any ? nodes + " responding" : "",
                any ? manager(view) : new Manager(Agreement.NONE, "", ""),
                dropped == 0 ? "" : Plurals.count(dropped, "event") + " dropped");
    }

    /** Returns the window's title, with the most specific part first because a task bar cuts off the end. */
    public static String title(ClusterFeed feed, String bidder) {
        String mode =
                switch (feed.mode()) {
                    case LIVE -> "";
                    case SIMULATION -> " (simulation)";
                    case REPLAY -> " (replay)";
                };
        boolean bids = !bidder.isEmpty() && feed.mode() != FeedMode.REPLAY;
        return ReadingOrder.leftToRight(feed.cluster() + mode + (bids ? " – " + bidder : "") + " – Gavel");
    }

    /** Returns the facts about the connection that are needed only when something seems wrong, one to a line. */
    public static String details(ClusterFeed feed, ClusterView view) {
        List<String> lines = new ArrayList<>(List.of(feed.mode().sentence(), feed.place()));
        if (!view.viewId().isEmpty()) {
            lines.add("Membership view " + view.viewId());
        }
        long ageMs = view.feedAgeMs();
        lines.add(
                ageMs < 0
                        ? "No node has reported yet"
                        : "Last report " + (ageMs < OLD_MS ? ageMs + " ms" : ageMs / 1_000 + " s") + " ago");
        lines.add(String.format(Locale.ROOT, "%.0f events/s, %d dropped", view.eventsPerS(), view.eventsDropped()));
        return String.join("\n", lines);
    }

    private static String network(String bind) {
        return switch (bind) {
            case "loopback" -> "This computer only";
            case "lan" -> "Local network";
            default -> bind;
        };
    }

    private static State state(ClusterFeed feed, ClusterView view) {
        boolean paused = feed.simulation()
                        .map(controls -> controls.dials().paused())
                        .orElse(false)
                || ReplayControls.of(feed).map(controls -> !controls.playing()).orElse(false);
        if (paused) {
            return State.PAUSED;
        }
        if (view.alive() == 0 || view.isStale()) {
            if (view.power().isStarting()) {
                return State.STARTING;
            }
            if (view.power().isCut()) {
                return State.POWER_OFF;
            }
        }
        return switch (feed.mode()) {
            case SIMULATION -> State.SIMULATION;
            case REPLAY -> State.REPLAY;
            case LIVE ->
                switch (view.connection()) {
                    case SEARCHING -> State.SEARCHING;
                    case HEARD -> quorumState(view);
                    case LOST -> State.LOST;
                };
        };
    }

    /** Returns the state of a live cluster of which some nodes respond. */
    public static State quorumState(ClusterView view) {
        if (view.banners().stream().noneMatch(Banner::isAboutQuorum)
                || view.accounts().all().allMatch(group -> group.isCounted() && !group.lacksQuorum())) {
            return State.LIVE;
        }
        List<GroupState> states = view.accounts().all().map(GroupAccount::state).toList();
        return states.contains(GroupState.UNKNOWN) && !states.contains(GroupState.PAUSED)
                ? State.OUT_OF_REACH
                : State.NO_QUORUM;
    }

    private static String status(State state, ClusterView view) {
        return switch (state) {
            case LIVE -> "Live";
            case SIMULATION -> "Simulation";
            case REPLAY -> "Replay";
            case PAUSED -> "Paused at " + TimeOfDay.of(view.nowMs());
            case NO_QUORUM -> "No quorum";
            case OUT_OF_REACH -> "Out of reach";
            case POWER_OFF -> "Power off";
            case STARTING -> "Starting";
            case SEARCHING -> "Searching";
            case LOST -> "No connection";
        };
    }

    /** Describes the manager that the nodes name. */
    public static Manager manager(ClusterView view) {
        List<Beliefs.Claim> claims = view.leaders().claims();
        if (claims.stream().allMatch(claim -> claim.leader().isNobody())) {
            return view.isCutOff() || view.accounts().ring().state() == GroupState.UNKNOWN
                    ? new Manager(Agreement.STALE, "Manager unknown", "")
                    : new Manager(Agreement.NONE, "No manager", "");
        }
        List<Beliefs.Claim> named =
                claims.stream().filter(claim -> !claim.leader().isNobody()).toList();
        GroupAccount ring = view.accounts().ring();
        Beliefs.Claim first = named.stream()
                .filter(claim -> ring.isCounted() && claim.leader().equals(ring.leader()))
                .findFirst()
                .orElse(named.get(0));
        String text = "Manager: " + view.nameOf(first.leader());
        if (view.isStale() || view.isCutOff()) {
            return new Manager(Agreement.STALE, text, "(last known)");
        } else if (view.node(first.leader())
                .filter(node -> !node.health().isLiving() || !view.responds(node))
                .isPresent()) {
            return new Manager(Agreement.STALE, text, "(not responding)");
        } else if (ring.isCounted() && ring.state() == GroupState.PAUSED) {
            return new Manager(Agreement.STALE, text, "(no quorum)");
        }
        int all = claims.stream().mapToInt(Beliefs.Claim::by).sum();
        return view.leaders().agreed()
                ? new Manager(Agreement.AGREED, text, "(all agree)")
                : new Manager(Agreement.DISPUTED, text, "(" + first.by() + " of " + all + " agree)");
    }
}

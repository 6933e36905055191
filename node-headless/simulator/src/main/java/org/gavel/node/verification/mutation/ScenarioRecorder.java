package org.gavel.node.verification.mutation;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Worded;

/** Records a scenario, as a list of steps to read and as a recording for the desktop app's replay. */
final class ScenarioRecorder {
    private static final long POLL_MS = 20;

    private final World world;
    /** An extra host whose clock provides the recording's timestamps. */
    private final SimulatedHost monitorHost;

    private final ElectionAccounts elections = new ElectionAccounts();
    private final List<ScenarioResult.Line> steps = new ArrayList<>();
    private final List<ScenarioResult.Cut> cuts = new ArrayList<>();
    private final List<JsonObject> lines = new ArrayList<>();
    private final Map<Uid, List<Object>> shown = new HashMap<>();
    private final Set<SimulatedNode> crashed = new HashSet<>();
    private final LogRecorder logs;
    private final boolean recorded;
    private boolean running;
    private boolean failed;
    private long beganMs;
    private long beganWallMs;
    private Consumer<JsonObject> marking = line -> {};

    /** @param recorded whether to produce a recording as well as the steps; the scenario runs the same either way */
    ScenarioRecorder(World world, boolean recorded, String tieBreak) {
        this.world = world;
        this.recorded = recorded;
        monitorHost = world.newHost("window");
        logs = new LogRecorder(world, tieBreak);
        if (recorded) {
            world.traces(this::onTrace);
            world.network().afterStep(this::recordLogs);
            world.traceMessages();
        }
    }

    void begin() {
        running = true;
        beganMs = world.nowMs();
        beganWallMs = monitorHost.wallClockMs();
        if (recorded) {
            pollStatuses();
        }
    }

    long nowMs() {
        return world.nowMs() - beganMs;
    }

    /** Adds a step. */
    void tell(String sentence) {
        if (running) {
            steps.add(new ScenarioResult.Line(nowMs(), sentence));
            logs.caption(sentence.endsWith(".") ? sentence : sentence + ".");
        }
    }

    void cutOff(List<SimulatedNode> nodes) {
        cuts.add(new ScenarioResult.Cut(
                nowMs(), nodes.stream().map(SimulatedNode::uid).toList()));
    }

    /** Records the failure. The logs stay as they are at this instant. */
    void failed(String sentence) {
        logs.caption(sentence);
        recordLogs();
        failed = true;
    }

    private void recordLogs() {
        if (recordsLogs()) {
            logs.record(nowMs());
        }
    }

    private boolean recordsLogs() {
        return recorded && running && !failed;
    }

    private void tellAdoption(LogRecorder.Adoption adoption) {
        tell(adoption.comparison());
        if (recordsLogs()) {
            logs.recordBefore(adoption, nowMs());
        }
        tell(adoption.choice());
    }

    /** Records that a bidder was told this entry is accepted, so every later leader must have it. */
    void accepted(SimulatedNode auctioneer, long epoch, long index, String sentence) {
        if (recorded) {
            logs.accepted(auctioneer, index);
        }
        trace(auctioneer, TraceKind.COMMITTED, epoch, index, sentence);
    }

    /** Records that a bid which this auctioneer accepted is lost, because the new leader does not have it. */
    void lost(SimulatedNode leader, SimulatedNode auctioneer, long epoch, long index, String sentence) {
        marking = new LostBid(auctioneer.uid().toString(), epoch, index)::mark;
        trace(leader, AuctionTraceKind.BID_LOST, epoch, index, sentence);
    }

    private void trace(SimulatedNode node, Worded kind, long epoch, long index, String sentence) {
        if (!recorded) {
            return;
        }
        long group = node.inside().auctionNumber();
        onTrace(TraceEvent.of(
                        monitorHost.wallClockMs(),
                        node.uid(),
                        AuctionTraceSource.AUCTION.word(),
                        kind.word(),
                        group,
                        Uid.NOBODY,
                        sentence)
                .with(group, epoch, index, null)
                .atLogicalTime(node.host().logicalClock().now()));
    }

    private void onTrace(TraceEvent event) {
        elections.add(event);
        logs.observe(event).ifPresent(this::tellAdoption);
        if (running
                && !event.isFrom(AuctionTraceSource.CLIENT)
                && !event.isFrom(TraceProtocol.MONITOR)
                && !event.node().isNobody()) {
            lines.add(RecordingLines.of(monitorHost.wallClockMs(), event));
        }
    }

    private void pollStatuses() {
        for (SimulatedNode node : world.nodes()) {
            if (node.isAlive()) {
                NodeStatus status = node.status();
                // Like a real node, this reports at every heartbeat even without a change, so that it does not look
                // unresponsive.
                List<Object> snapshot = Arrays.asList(
                        nowMs() / Scenario.HEARTBEAT_MS,
                        status.phase(),
                        status.role(),
                        status.auctionId(),
                        status.view(),
                        status.inm(),
                        status.epoch(),
                        status.successor(),
                        status.suspicions(),
                        status.ringLog(),
                        status.auction());
                if (!snapshot.equals(shown.put(node.uid(), snapshot))) {
                    lines.add(RecordingLines.of(monitorHost.wallClockMs(), status));
                }
            } else if (crashed.add(node)) {
                lines.add(RecordingLines.lost(
                        monitorHost.wallClockMs(), node.uid().toString(), DownCause.CRASHED));
            }
        }
        world.in(POLL_MS, this::pollStatuses);
    }

    /** Adds final statuses, so that the recording lasts as long as the scenario even if nothing changed. */
    void end() {
        if (recorded) {
            shown.clear();
            pollStatuses();
        }
    }

    // ---------------------------------------------------------------- results

    /** Returns all steps in order, including elections. */
    List<ScenarioResult.Line> steps() {
        List<ScenarioResult.Line> all = new ArrayList<>(steps);
        for (ElectionAccount account : elections.take(monitorHost.wallClockMs() + ElectionAccounts.SETTLE_MS)) {
            if (account.atMs() > beganWallMs && account.cause() != ElectionAccount.Cause.FIRST) {
                all.add(new ScenarioResult.Line(account.atMs() - beganWallMs, account.sentence(new WorldNames())));
            }
        }
        all.sort(Comparator.comparingLong(ScenarioResult.Line::atMs));
        return all;
    }

    List<ScenarioResult.Cut> cuts() {
        return cuts;
    }

    List<LogFrame> logs() {
        return logs.frames();
    }

    /** Returns the recording. A lost bid is marked in it from its first appearance. */
    List<String> lines() {
        if (lines.isEmpty()) {
            return List.of();
        }
        lines.forEach(marking);
        List<String> written = new ArrayList<>(
                List.of(RecordingLines.head(world.settings().cluster()).toString()));
        lines.forEach(line -> written.add(line.toString()));
        return written;
    }

    private final class WorldNames implements ElectionAccount.Names {
        @Override
        public String node(Uid uid) {
            return world.nameOf(uid);
        }

        @Override
        public String auction(long group) {
            return world.nodes().stream()
                    .filter(n -> n.inside().auctionNumber() == group)
                    .map(n -> n.inside().auctionId())
                    .findFirst()
                    .orElse("the auction");
        }
    }
}

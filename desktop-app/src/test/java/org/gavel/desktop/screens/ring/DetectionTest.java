package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.feed.SimulationSize;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Witness;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares what the ring shows of silent nodes with what simulated nodes really do. */
class DetectionTest {
    private record Frame(ClusterView view, Map<Uid, Detection> detected) {
        String stage(Uid node) {
            Detection detection = detected.getOrDefault(node, Detection.NONE);
            return detection.foremost().stream()
                    .map(accuser -> view.nameOf(accuser.uid())
                            + (accuser.hasVerdict() ? " decided after " : " sent ")
                            + ProbeLayer.words(accuser))
                    .findFirst()
                    .orElse(detection.missed() + " missed");
        }
    }

    private final WatchedWorld watched = new WatchedWorld(5);
    private final World world = watched.world();
    private final List<Frame> frames = new ArrayList<>();
    private final List<TraceEvent> events = new ArrayList<>();
    /** The nodes of a machine that does not run the manager. */
    private List<SimulatedNode> machine;

    @BeforeEach
    void startSixNodesOnThreeMachines() {
        new SimulationSize(6, 2).startIn(world);
        run(20_000);
        String name = world.manager().machine().equals("pc-1") ? "pc-2" : "pc-1";
        machine = world.nodes().stream()
                .filter(node -> node.machine().equals(name))
                .toList();
        frames.clear();
        events.clear();
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            events.addAll(tick.events());
            frames.add(new Frame(tick.view(), Detection.in(tick.view())));
        });
    }

    @Test
    void shouldShowNothingWhileHeartbeatsArriveOrWhenAProcessCrashes() {
        run(6_000);
        machine.get(0).kill();
        run(8_000);
        assertThat(frames).allSatisfy(frame -> assertThat(frame.detected()).isEmpty());
    }

    @Test
    void shouldCountMissedHeartbeatsAndProbesUpToTheVerdict() {
        SimulatedNode silent = machine.get(0);
        silent.pause(60_000);
        run(16_000);
        // Each of the two rounds has a direct and a relayed probe.
        String manager = world.manager().name();
        assertThat(frames.stream()
                        .map(frame -> frame.stage(silent.uid()))
                        .distinct()
                        .toList())
                .startsWith(
                        "0 missed",
                        "1 missed",
                        "2 missed",
                        manager + " sent 2 probes",
                        manager + " sent 4 probes",
                        manager + " decided after 4 probes")
                .filteredOn(stage -> !stage.contains("decided"))
                .hasSize(5);
        assertThat(frames.get(frames.size() - 1).detected()).isEmpty();
    }

    @Test
    void shouldShowEveryNodeOfAnUnpluggedMachineAndOnlyTracedAccusers() {
        machine.forEach(node -> node.isolate(60_000));
        run(16_000);
        List<Uid> unplugged = machine.stream().map(SimulatedNode::uid).toList();
        assertThat(frames).anyMatch(frame -> unplugged.stream()
                .allMatch(node -> frame.stage(node).matches("[12] missed")));
        assertThat(frames).anyMatch(frame -> unplugged.stream()
                .allMatch(node ->
                        frame.detected().getOrDefault(node, Detection.NONE).isDecided()));
        assertThat(frames)
                .filteredOn(frame -> frame.view().alive() == 4)
                .isNotEmpty()
                .noneMatch(frame ->
                        unplugged.stream().anyMatch(node -> frame.stage(node).contains(" sent ")));
        for (Frame frame : frames) {
            assertThat(unplugged).containsAll(frame.detected().keySet());
            frame.detected().forEach((node, detection) -> assertThat(detection.accusers())
                    .allMatch(accuser -> isTraced(accuser, node, frame.view().nowMs())));
        }
    }

    private boolean isTraced(Witness accuser, Uid node, long nowMs) {
        return events.stream()
                .anyMatch(event -> event.is(accuser.hasVerdict() ? TraceKind.DEAD : TraceKind.SUSPECTED)
                        && event.node().equals(accuser.uid())
                        && event.subject().equals(node)
                        && event.atMs() <= nowMs);
    }

    @Test
    void shouldAnswerForAnEarlierView() {
        Uid silent = machine.get(0).uid();
        machine.get(0).pause(60_000);
        run(16_000);
        Frame earlier = frames.stream()
                .filter(frame -> frame.stage(silent).endsWith("sent 2 probes"))
                .reduce((first, second) -> second)
                .orElseThrow();
        assertThat(earlier.detected().get(silent).accusers().get(0).probes()).isEqualTo(2);
        assertThat(Detection.in(earlier.view())).isEqualTo(earlier.detected());
    }

    @Test
    void shouldTakeTheAccuserFromTheStatusesIfNoEventNamesIt() {
        Uid silent = machine.get(0).uid();
        watched.missEventsOf(Set.of(world.manager().uid()));
        machine.get(0).pause(60_000);
        run(16_000);
        assertThat(frames)
                .anyMatch(frame -> frame.stage(silent).equals(world.manager().name() + " sent Probing"));
    }

    @Test
    void shouldForgetMissedHeartbeatsWhenTheNodeResumes() {
        machine.get(0).pause(4_500);
        run(10_000);
        assertThat(frames).anyMatch(frame -> frame.stage(machine.get(0).uid()).equals("2 missed"));
        assertThat(frames.get(frames.size() - 1).detected()).isEmpty();
    }
}

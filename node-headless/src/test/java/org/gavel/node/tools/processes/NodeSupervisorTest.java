package org.gavel.node.tools.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.tools.processes.FakeNode.FAILING;
import static org.gavel.node.tools.processes.FakeNode.NODE;
import static org.gavel.node.tools.processes.FakeNode.STUBBORN;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;

/** Supervises small programs that stand in for nodes. */
@Timeout(60)
class NodeSupervisorTest {
    private static final int KILLED = OS.WINDOWS.isCurrentOs() ? 1 : 137;

    private final BlockingQueue<String> out = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> err = new LinkedBlockingQueue<>();
    private final List<Process> started = new CopyOnWriteArrayList<>();
    private NodeSupervisor supervisor;

    /** Runs two nodes. Each process that is started takes the next behaviour. */
    private FutureTask<Integer> run(FakeNode... behaviours) {
        NodeSupervisor.Launcher launcher = (number, restart) -> {
            String label = number + (restart ? "-again" : "");
            Process process = behaviours[started.size()].start(label);
            started.add(process);
            return process;
        };
        supervisor = new NodeSupervisor(launcher, 0, out::add, err::add);
        FutureTask<Integer> exit = new FutureTask<>(() -> supervisor.run(2));
        new Thread(exit).start();
        return exit;
    }

    private void awaitBoth() throws InterruptedException {
        assertThat(List.of(out.take(), out.take())).containsExactly("ready 1", "ready 2");
    }

    private void exit(int process, int code) throws IOException {
        started.get(process).getOutputStream().write((code + "\n").getBytes());
        started.get(process).getOutputStream().flush();
    }

    @AfterEach
    void stop() {
        supervisor.stop();
    }

    @Test
    void shouldStopBothNodesByClosingTheirInput() throws Exception {
        FutureTask<Integer> exit = run(NODE, NODE);
        awaitBoth();

        supervisor.stop();

        assertThat(started).extracting(Process::exitValue).containsExactly(0, 0);
        assertThat(exit.get()).isEqualTo(143);
        assertThat(err).isEmpty();
    }

    @Test
    void shouldKillANodeThatIgnoresTheRequestToStop() throws Exception {
        run(NODE, STUBBORN);
        awaitBoth();

        supervisor.stop();

        assertThat(started).extracting(Process::exitValue).containsExactly(0, KILLED);
    }

    @Test
    void shouldRestartAKilledNodeUntilItIsReadyAndLeaveTheOtherRunning() throws Exception {
        run(NODE, NODE, FAILING, NODE);
        awaitBoth();

        exit(0, 137);

        assertThat(out.take()).isEqualTo("ready 1-again");
        assertThat(started.get(1).isAlive()).isTrue();
        assertThat(err)
                .containsExactly(
                        "node 1 exited with code 137 and restarts in 0 s",
                        "node 1: no network",
                        "node 1 exited with code 2 and restarts in 0 s");
    }

    @Test
    void shouldLeaveARefusedNodeDownAndExitWithTheLastNode() throws Exception {
        FutureTask<Integer> exit = run(NODE, NODE);
        awaitBoth();

        exit(1, 4);
        assertThat(err.take()).startsWith("node 2 exited with code 4 and stays down");
        assertThat(exit).isNotDone();
        exit(0, 4);

        assertThat(exit.get()).isEqualTo(4);
        assertThat(started).hasSize(2);
    }

    @Test
    void shouldReportOnceThatNoNodeCanStart() throws Exception {
        assertThat(run(FAILING).get()).isEqualTo(2);
        assertThat(err).containsExactly("node 1: no network");
    }

    @Test
    void shouldStopTheFirstNodeIfTheSecondCannotStart() throws Exception {
        assertThat(run(NODE, FAILING).get()).isEqualTo(2);
        assertThat(started).noneMatch(Process::isAlive);
        assertThat(err).last().asString().startsWith("node 2 could not start");
    }
}

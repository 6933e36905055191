package org.gavel.node.runtime.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.runtime.supervisor.FakeNode.FAILING;
import static org.gavel.node.runtime.supervisor.FakeNode.NODE;
import static org.gavel.node.runtime.supervisor.FakeNode.STUBBORN;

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
    private final List<Integer> failed = new CopyOnWriteArrayList<>();
    private NodeSupervisor supervisor;

    /** Each process that is started takes the next behaviour. */
    private void create(boolean always, FakeNode... behaviours) {
        NodeSupervisor.Starter starter = (number, restart) -> {
            String label = number + (restart ? "-again" : "");
            Process process = behaviours[started.size()].start(label);
            started.add(process);
            return process;
        };
        NodeSupervisor.Listener listener = new NodeSupervisor.Listener() {
            @Override
            public void onOutput(int number, String line) {
                out.add(line);
            }

            @Override
            public void onFailure(int number) {
                failed.add(number);
            }
        };
        supervisor = new NodeSupervisor(starter, new RestartPolicy(0, always), listener, err::add);
    }

    /** Runs two nodes as a terminal does. */
    private FutureTask<Integer> run(FakeNode... behaviours) {
        create(false, behaviours);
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
    void shouldRestartANodeThatFailsOrIsRefusedIfThePolicySaysAlways() throws Exception {
        create(true, FAILING, NODE, NODE, NODE);
        supervisor.start(1);
        assertThat(out.take()).as("it has not been ready before").isEqualTo("ready 1");
        exit(1, 4);
        assertThat(out.take()).isEqualTo("ready 1-again");
        exit(2, 137);
        assertThat(out.take()).isEqualTo("ready 1-again");
        assertThat(failed).as("a crash is no failure").containsExactly(1, 1);
    }

    @Test
    void shouldKeepARetiredNodeDown() throws Exception {
        run(NODE, NODE, NODE, NODE);
        awaitBoth();

        supervisor.retire(1);
        assertThat(started).extracting(Process::isAlive).containsExactly(false, true);
        exit(1, 137);
        assertThat(out.take()).isEqualTo("ready 2-again");

        assertThat(started).hasSize(3);
        assertThat(failed).isEmpty();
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

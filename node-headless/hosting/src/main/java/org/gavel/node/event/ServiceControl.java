package org.gavel.node.event;

import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.node.system.SystemText;

/** Starts and stops the background service of an event, and waits for the result. */
final class ServiceControl {
    private static final long POLL_MS = 100;
    /** An older event starts five virtual machines, perhaps on an old laptop beside a virus scanner. */
    private static final long START_MS_MAX = 600_000;

    private static final long PROGRESS_MS = 15_000;

    private static final long STOP_MS_MAX = 30_000;
    private static final long LOG_BYTES_MAX = 1_000_000;

    private final JvmLauncher launcher;
    private final Map<String, String> environment;
    private final Consumer<String> progress;

    ServiceControl(JvmLauncher launcher, Map<String, String> environment, Consumer<String> progress) {
        this.progress = progress;
        this.launcher = launcher;
        this.environment = environment;
    }

    /** Starts the service unless it is running, and returns once its nodes are listening and the event lists them. */
    void start(EventFolder folder, boolean moved) throws InterruptedException {
        SavedEvent event = folder.read();
        if (folder.isStopRequested()) {
            stop(folder);
        }
        Process process = null;
        if (!folder.isRunning()) {
            LocalChecks.requireRoomAndPort(folder, event.network());
            process = launch(folder, event, moved);
        }
        for (long ms = 0; ms < START_MS_MAX; ms += POLL_MS) {
            Optional<ServiceState> state = folder.state();
            if (state.isPresent() && isStarted(folder, state.get())) {
                return;
            }
            if ((process == null || !process.isAlive()) && !folder.isRunning()) {
                if (folder.exists() && !folder.read().runsNodes()) {
                    return; // The computer has found that it is no longer one of the event's, and is a desk now.
                }
                throw failure("Gavel stopped while it was starting the event.", folder);
            }
            if (ms > 0 && ms % PROGRESS_MS == 0) {
                progress.accept("The event is still starting after " + TimeUnit.MILLISECONDS.toSeconds(ms)
                        + " s. A large event or a busy computer can take a few minutes.");
            }
            Thread.sleep(POLL_MS);
        }
        throw failure("The event is taking too long to start. Close other programs, and try again.", folder);
    }

    private boolean isStarted(EventFolder folder, ServiceState state) throws InterruptedException {
        if (state.phase() == ServiceState.Phase.FAILED) {
            stop(folder);
            throw new EventException(
                    state.problem() == NodeProblem.COPIED_FOLDER
                            ? EventException.Kind.COPIED
                            : EventException.Kind.LOCAL,
                    LocalChecks.describe(state.problem(), folder));
        }
        if (state.phase() == ServiceState.Phase.NOT_ADMITTED) {
            String cause = state.problem() == NodeProblem.CANNOT_SEND
                    ? LocalChecks.describe(state.problem(), folder)
                    : LocalChecks.notAdmitted();
            throw new EventException(EventException.Kind.UNREACHABLE, cause + " Gavel keeps trying.");
        }
        return state.phase() == ServiceState.Phase.RUNNING;
    }

    private static EventException failure(String sentence, EventFolder folder) {
        return new EventException(
                EventException.Kind.LOCAL,
                sentence + " The file " + SystemText.name(folder.log()) + " has the details.");
    }

    private Process launch(EventFolder folder, SavedEvent event, boolean moved) {
        // The service runs in the event's folder, because the caller's may be deleted or unplugged.
        List<String> arguments = List.of("event", "run", event.name(), "--config=none", "--moved=" + moved);
        ProcessBuilder builder = launcher.detached(JvmFlags.EVENT_SERVICE, arguments, folder.path());
        // The user's settings are meant for other clusters. The event's folder has everything that its nodes need.
        builder.environment().putAll(changedVariables(environment));
        builder.environment().keySet().removeIf(name -> name.startsWith("GAVEL_"));
        try {
            folder.resetService();
            File log = folder.log().toFile();
            Process process = builder.redirectErrorStream(true)
                    .redirectOutput(
                            log.length() > LOG_BYTES_MAX
                                    ? ProcessBuilder.Redirect.to(log)
                                    : ProcessBuilder.Redirect.appendTo(log))
                    .start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "Gavel cannot start the event (" + e.getMessage() + "). Close other programs, and try again.",
                    e);
        }
    }

    /** Returns the variables that differ from this process's own, which the service inherits byte for byte. */
    private static Map<String, String> changedVariables(Map<String, String> environment) {
        Map<String, String> own = SystemText.environment();
        Map<String, String> different = new HashMap<>(environment);
        different.entrySet().removeIf(variable -> variable.getValue().equals(own.get(variable.getKey())));
        return different;
    }

    /** Stops the service if it is running, and returns once its nodes have exited. */
    void stop(EventFolder folder) throws InterruptedException {
        try {
            // A service that has just been launched holds no lock yet.
            if (folder.exists()) {
                folder.requestStop();
            }
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        for (long ms = 0; folder.isRunning(); ms += POLL_MS) {
            if (ms >= STOP_MS_MAX) {
                throw failure("The event has not stopped. Restart the computer; no bid will be lost.", folder);
            }
            Thread.sleep(POLL_MS);
        }
    }
}

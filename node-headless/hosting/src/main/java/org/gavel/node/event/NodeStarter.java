package org.gavel.node.event;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeSupervisor;
import org.gavel.node.runtime.supervisor.RepeatedCommand;
import org.gavel.node.system.SystemText;

/**
 * Starts the process of an event's node.
 *
 * @param moved whether the user has confirmed a moved folder, which does not extend to a restart
 */
record NodeStarter(EventFolder folder, SavedEvent event, String bind, boolean moved) implements NodeSupervisor.Starter {
    @Override
    public Process start(int number, boolean restart) throws IOException {
        return prepare(number, restart).start();
    }

    ProcessBuilder prepare(int number, boolean restart) {
        List<String> flags = JvmFlags.typed();
        flags.removeAll(JvmFlags.EVENT_SERVICE);
        return JvmLauncher.current().withFlags(flags).process(JvmFlags.EVENT_NODE, arguments(number, restart));
    }

    private List<String> arguments(int number, boolean restart) {
        List<String> options = new ArrayList<>(List.of(
                "node",
                RepeatedCommand.NUMBER_OPTION + "=" + number,
                "--config=none",
                "--cluster=" + event.name(),
                "--event-title=" + event.title(),
                "--passphrase-file=" + SystemText.name(folder.passphraseFile()),
                "--bind=" + bind,
                "--port=" + event.network().port(),
                "--data=" + SystemText.name(folder.nodeData()),
                "--founders=1",
                "--no-allow-faults"));
        if (!event.network().peers().isEmpty()) {
            options.add("--peer=" + event.network().peersOption());
        }
        if (number != EventNodes.FIRST || folder.read().role() != ComputerRole.CREATING) {
            options.add("--no-bootstrap");
        }
        if (moved && !restart) {
            options.add("--moved");
        }
        if (number == EventNodes.FIRST) {
            options.add("--event-computer=" + event.computer());
            options.add(
                    "--web=" + WebPorts.choose(event.name(), folder.siblings().all(message -> {}), bind));
        }
        return options;
    }
}

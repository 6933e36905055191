package org.gavel.node.cli.releases;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.gavel.node.cli.EmbeddedProgram;
import org.gavel.node.cli.GavelNode;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Surroundings;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.cli.releases.Launcher.Running;
import org.gavel.node.cli.releases.Step.Detail;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.GavelClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.client.ClientSettings;

/** Runs a script on today's build, within the test's process except where a step asks for its own. */
final class Replay extends ScriptRunner {
    /** Simulated time passes between commands, as real time did while each one started. */
    private static final long BETWEEN_COMMANDS_MS = 3_000;

    private CommandContext.Opener opener = this::connect;

    Replay(Path folder) throws IOException {
        super(folder);
    }

    @Override
    Launcher launcher(Step step) {
        return step.lines(Detail.PROCESS).isEmpty()
                ? this::startThread
                : Launcher.ofProcesses("-cp", System.getProperty("java.class.path"), GavelNode.class.getName());
    }

    @Override
    List<String> arguments(Step step) {
        return Stream.concat(step.arguments().stream(), step.words(Step.Detail.UPGRADE).stream())
                .toList();
    }

    @Override
    void startCluster(int size) {
        WorldSettings usual = WorldSettings.DEFAULTS;
        WorldSettings settings = new WorldSettings(
                CLUSTER,
                usual.heartbeatMs(),
                usual.founders(),
                usual.extendWindowMs(),
                usual.items(),
                usual.lasting(),
                usual.recentEvents(),
                null);
        World world = new World(1, settings).startNodes(size);
        SimulatedHouse house = new SimulatedHouse(world);
        opener = options -> {
            world.run(BETWEEN_COMMANDS_MS);
            return house.open(options);
        };
    }

    private Running startThread(List<String> arguments, Map<String, String> environment) throws IOException {
        Pipe input = Pipe.open();
        Printed lines = new Printed(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        return new Running(Channels.newOutputStream(input.sink()), lines.out, lines.err, Launcher.inBackground(() -> {
            InputStream in = Channels.newInputStream(input.source());
            return EmbeddedProgram.run(
                    new CommandContext(lines, in, false, environment, opener, null, () -> false),
                    arguments.toArray(String[]::new));
        }));
    }

    private AuctionHouse connect(ClientOptions options) {
        ClientSettings settings = ClientSettings.defaults(
                        options.cluster.cluster(), identities().uidOf(options.typedName()), options.as())
                .withTimeoutMs(WebCluster.PATIENCE_MS);
        try {
            return GavelClient.open(
                    Surroundings.bind(options.cluster), options.cluster.port(), options.cluster.peers(), settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Printed(List<String> out, List<String> err) implements Lines {
        @Override
        public void out(String line) {
            out.add(line);
        }

        @Override
        public void err(String sentence) {
            err.add(sentence);
        }
    }
}

package org.gavel.node.cli;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConsoleAccess;

/** The program run within a test: no process, no network. */
public final class Program implements Lines {
    public final FakeAuctionHouse house = new FakeAuctionHouse();
    /** Which house its commands reach. */
    public CommandContext.Opener opener = options -> house;
    /** Opens the console that its commands for faults use. */
    public Supplier<ConsoleAccess> console = () -> {
        throw new AssertionError("this test has no cluster for a console");
    };
    public final List<String> out = new ArrayList<>();
    public final List<String> err = new ArrayList<>();
    public ClientOptions opened;
    public String input = "";
    public Charset encoding = StandardCharsets.UTF_8;
    /** Not the settings of whoever runs the tests. */
    public Map<String, String> environment = Map.of("GAVEL_CONFIG", "none");
    public boolean interactive;
    public boolean byHand = true;
    /** What happens when a sentence is shown. */
    public Runnable onError = () -> { };

    public int run(String... args) {
        CommandContext context = new CommandContext(this, new ByteArrayInputStream(input.getBytes(encoding)), interactive, environment,
                new CommandContext.Opener() {
                    @Override
                    public AuctionHouse open(ClientOptions options) {
                        opened = options;
                        return opener.open(options);
                    }

                    @Override
                    public ConsoleAccess console(ClusterOptions where, InputStream in, long timeoutMs) {
                        return console.get();
                    }
                }, null, () -> byHand);
        return GavelNode.run(context, args);
    }

    @Override
    public void out(String line) {
        out.add(line);
    }

    @Override
    public void err(String sentence) {
        err.add(sentence);
        onError.run();
    }
}

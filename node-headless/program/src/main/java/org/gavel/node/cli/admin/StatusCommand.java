package org.gavel.node.cli.admin;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.tools.demo.Ink;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Shows the Idle Node Manager (INM), all nodes in ring order with their roles and last heartbeats, the addresses for phones, and all auctions.",
        footer = {"", "Examples:", "  gavel-node status", "  gavel-node status --watch", "  gavel-node status --json"})
public final class StatusCommand extends ClientCommand {
    static final long REDRAW_MS = 1_000;
    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[2J";

    @Option(names = "--watch", description = "redraw every second until Ctrl-C")
    boolean watch;

    @Override
    public int run(AuctionHouse house) {
        if (!watch) {
            CompletableFuture<ClusterStatus> status = house.status();
            CompletableFuture<WebDirectory> directory = house.webDirectory();
            show(await(status), WebNodes.of(directory), house.bidderId());
            return ExitCode.DONE;
        }
        if (context.shell() != null) {
            throw CliException.usage("--watch does not work in the shell; run it in a separate terminal");
        }
        // Ctrl-C is the way to end a watch, not a failure: leave with 0 instead of 130.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(ExitCode.DONE), "watch-end"));
        while (!Thread.currentThread().isInterrupted()) {
            redraw(house);
            pause();
        }
        return ExitCode.DONE;
    }

    private void redraw(AuctionHouse house) {
        try {
            ClusterStatus status = await(house.status());
            WebNodes web = WebNodes.of(house.webDirectory());
            clear();
            show(status, web, house.bidderId());
        } catch (ClientException e) {
            clear();
            context.lines().err(e.getMessage());
        }
    }

    private void clear() {
        if (!json() && context.interactive() && Ink.isObeyed(context.environment(), Computer.Platform.current())) {
            out(HOME_AND_CLEAR);
        }
    }

    private static void pause() {
        try {
            Thread.sleep(REDRAW_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void show(ClusterStatus status, WebNodes web, Uid reader) {
        if (status.doubt() != null) {
            context.lines().err(PlainText.line(status.doubt()));
        }
        if (json()) {
            out(GSON.toJson(Json.add(GSON.toJsonTree(status).getAsJsonObject(), "web", web.toJson())));
        } else {
            Tables.status(status, web.lines(), reader).forEach(this::out);
            if (context.interactive()) { // A script that looks for these words must find only the tables' rows.
                out("");
                out("inm is the manager, active an auctioneer, and LEADER the high bidder.");
            }
        }
    }
}

package org.gavel.node.cli.bidding;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.output.InterruptNotice;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.SaleInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "join", description = "Joins an auction and prints its events in order until it closes.",
        footer = {"", "In the shell, 'join' returns at once and prints events as they arrive; 'wait AUCTION' waits for the close.", "",
            "Examples:", "  gavel-node join lamp-3", "  gavel-node join lamp-3 --as mika --json"})
public final class JoinCommand extends BidderCommand {
    @Parameters(paramLabel = "AUCTION", description = "the auction's ID, as shown by 'list' and 'start'")
    String auction;

    /** Only who takes part hears what happens: it may be told before the answer to the join. */
    private volatile boolean hears;

    @Override
    public int run(AuctionHouse house) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        if (context.shell() != null && !context.shell().follow(auction, end)) {
            throw CliException.usage("you are already following " + auction);
        }
        PersonalLines personal = new PersonalLines(auction, json() ? line -> { } : this::out);
        CompletableFuture<JoinResult> joined = house.join(auction, new Printer(end, personal));
        joined.thenCompose(result -> house.quote(result.auctionId())).thenAccept(personal::onQuote);
        // A join that is refused has no stream whose end could be told.
        joined.whenComplete((result, failure) -> {
            if (failure != null) {
                end.completeExceptionally(failure);
            } else if (context.shell() != null) {
                end.whenComplete((nothing, broken) -> sayWhy(broken));
            }
        });
        if (context.shell() == null) {
            InterruptNotice.during(() -> await(end), context.lines(), () -> whatBecame(joined));
        }
        await(joined);
        return ExitCode.DONE;
    }

    private String whatBecame(CompletableFuture<JoinResult> joined) {
        return joined.isDone() || hears ? InterruptNotice.ofParticipant(auction) : "it is not yet known whether you joined " + auction + "; 'join " + auction + "' tries again";
    }

    /** In the shell nobody waits for the end. */
    private void sayWhy(Throwable broken) {
        if (broken != null) {
            context.lines().err(broken.getMessage());
        }
    }

    /** Prints the stream on the client's thread. */
    private final class Printer implements AuctionListener {
        private final CompletableFuture<Void> end;
        private final PersonalLines personal;

        Printer(CompletableFuture<Void> end, PersonalLines personal) {
            this.end = end;
            this.personal = personal;
        }

        @Override
        public void onSale(SaleInfo sale) {
            personal.onSale(sale);
        }

        @Override
        public void onEvent(AuctionEvent event) {
            hears = true;
            if (json() || EventLines.isOfInterest(event)) {
                out(json() ? EventLines.json(event) : EventLines.text(event));
            }
        }

        @Override
        public void onNotice(NoticeKind kind, String sentence) {
            if (kind == NoticeKind.SILENT) {
                end.completeExceptionally(new NoAnswerException(sentence));
            } else {
                context.lines().err(kind == NoticeKind.WAITING ? sentence + "; waiting for them" : sentence);
            }
        }

        @Override
        public void onEnd(ClientException failure) {
            if (failure == null) {
                end.complete(null);
            } else {
                end.completeExceptionally(failure);
            }
        }
    }
}

package org.gavel.node.server.manager;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import org.gavel.node.server.catalogue.SecondSale;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.ClusterCurrency;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.Assignment;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.CheckoutDesk;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Handles the requests that change the event's ledger, its clerks and its paddles. */
public final class LedgerService {
    /** Reads a request's argument into the command that carries it out. */
    private interface CommandReader {
        RingCommand read(JsonFields argument, String requestId) throws MalformedException;
    }

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final Answers answers;
    private final ClerkAccess access;

    LedgerService(NodeContext context, RingGroup<RingState> ring, Answers answers) {
        this.context = context;
        this.ring = ring;
        this.answers = answers;
        access = new ClerkAccess(context, ring);
    }

    /** Appends an entry to the ledger. */
    public void onRecord(NodeRef client, AuctionMessage.Request request) {
        decide(client, request, (argument, requestId) -> {
            EventStateCommand.Enter entry = EventStateCommand.Enter.read(
                    argument, requestId, request.client(), context.host().wallClockMs());
            if (ring.state().access().people().isOwnedByOther(entry.byName(), access.keyOf(client))) {
                return ClusterCommand.Refuse.because(requestId, "your name belongs to someone on another machine");
            }
            return SecondSale.refusal(ring.state(), entry)
                    .<RingCommand>map(reason -> ClusterCommand.Refuse.because(requestId, reason))
                    .orElseGet(() -> withCurrency(entry));
        });
    }

    /** Admits a clerk, or closes or opens the desk. Only the sale's organiser may do the latter. */
    public void onDesk(NodeRef client, AuctionMessage.Request request) {
        decide(client, request, (argument, requestId) -> {
            EventStateCommand.Desk desk = EventStateCommand.Desk.read(argument, requestId);
            Assignment sale = ring.state()
                    .directory()
                    .auction(desk.saleId())
                    .map(DirectoryEntry::assignment)
                    .filter(auction -> auction.item().sale() != null)
                    .orElse(null);
            if (sale == null) {
                return ClusterCommand.Refuse.because(requestId, "there is no sale " + desk.saleId());
            }
            if (desk.action() == CheckoutDesk.Action.ADMIT) {
                return desk.clerk().isNobody() ? ClusterCommand.Refuse.because(requestId, "say whom to admit") : desk;
            }
            return sale.seller().equals(request.client())
                    ? new EventStateCommand.Desk(requestId, desk.saleId(), desk.action(), sale.seller())
                    : ClusterCommand.Refuse.because(
                            requestId, "only the organiser, " + sale.sellerName() + ", can close or open the desk");
        });
    }

    /** Keeps a paddle that a clerk is about to use from being allotted. */
    public void onReserve(NodeRef client, AuctionMessage.Request request) {
        decide(client, request, EventStateCommand.Reserve::read);
    }

    /** Erases the guests' names. In a cluster with operators, the link layer has already demanded one's signature. */
    public void onErase(NodeRef client, AuctionMessage.Request request) {
        decide(client, request, ClusterCommand.Erase::read);
    }

    /** Answers with the bidder's paddle, and returns false if the bidder has none yet. */
    public boolean giveAllottedPaddle(NodeRef client, AuctionMessage.Request request) {
        OptionalInt paddle = ring.state().event().paddles().of(request.client());
        paddle.ifPresent(number -> answers.give(client, request.requestId(), ReplyCode.OK, paddleJson(number)));
        return paddle.isPresent();
    }

    /** Allots a paddle to a bidder who has none. */
    public void onPaddle(NodeRef client, AuctionMessage.Request request) {
        answers.decide(
                client,
                request.requestId(),
                new EventStateCommand.Paddle(Answers.name(request.requestId()), request.client(), KeptPaddles.ENTERED));
    }

    /** Answers the client that waits for this command, if the command is one of this service's. */
    void onApplied(RingCommand command, RingOutcome outcome) {
        if (command instanceof EventStateCommand.Enter enter) {
            answers.onDecided(enter.requestId());
        } else if (command instanceof EventStateCommand.Desk desk) {
            answers.onDecided(desk.requestId());
        } else if (command instanceof EventStateCommand.Reserve reserve) {
            answers.onDecided(reserve.requestId());
        } else if (command instanceof ClusterCommand.Erase erase) {
            answers.onDecided(erase.requestId());
        } else if (command instanceof EventStateCommand.Paddle request) {
            OptionalInt paddle = ring.state().event().paddles().of(request.bidder());
            if (paddle.isPresent()) {
                answers.onDecided(request.requestId(), ReplyCode.OK, paddleJson(paddle.getAsInt()));
            } else {
                answers.onDecided(request.requestId(), ReplyCode.REFUSED, outcome.reason());
            }
        }
    }

    private static String paddleJson(int paddle) {
        return Json.object("paddle", paddle).toString();
    }

    private void decide(NodeRef client, AuctionMessage.Request request, CommandReader reader) {
        if (answers.giveDecided(client, request.requestId())) {
            return;
        }
        if (!ring.state().founded()) {
            String reason = answers.whyForming("the ledger can be changed");
            answers.give(client, request.requestId(), ReplyCode.FORMING, reason);
            return;
        }
        String requestId = Answers.name(request.requestId());
        RingCommand command;
        try {
            command = reader.read(
                    JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request"), requestId);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        Optional<String> refusal = command instanceof EventStateCommand.Reserve
                ? access.refusalToReserve(client, request.client())
                : access.refusal(client, request.client(), "change the bills");
        answers.decide(
                client,
                request.requestId(),
                refusal.isPresent() ? ClusterCommand.Refuse.because(requestId, refusal.get()) : command);
    }

    private RingCommand withCurrency(EventStateCommand.Enter entry) {
        if (!(entry.change() instanceof Change.Charge charge)) {
            return entry;
        }
        try {
            Change settled = new ClusterCurrency(ring.state()).settle(charge);
            return new EventStateCommand.Enter(
                    entry.requestId(), entry.by(), entry.byName(), entry.atMs(), entry.reason(), settled);
        } catch (RefusedException e) {
            return new ClusterCommand.Refuse(entry.requestId(), e.getMessage(), e.code());
        }
    }
}

package org.gavel.node.server.manager;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;

/** Passes each request that changes the ring's state to the manager's service for it. */
public final class RequestRouter {
    private final Answers answers;
    private final RingStaffing staffing;
    private final StartAuctionService starts;
    private final AuctionSettlement settlement;
    private final RecoveryService recoveries;
    private final NameService names;
    private final LedgerService ledger;
    private final WebService web;

    RequestRouter(
            Answers answers,
            RingStaffing staffing,
            StartAuctionService starts,
            AuctionSettlement settlement,
            RecoveryService recoveries,
            NameService names,
            LedgerService ledger,
            WebService web) {
        this.answers = answers;
        this.staffing = staffing;
        this.starts = starts;
        this.settlement = settlement;
        this.recoveries = recoveries;
        this.names = names;
        this.ledger = ledger;
        this.web = web;
    }

    /**
     * Answers a request that is already fulfilled, and returns true if so. A paddle never changes, so it needs no
     * quorum.
     */
    public boolean answerWithoutQuorum(RequestKind kind, NodeRef client, AuctionMessage.Request request) {
        return kind == RequestKind.PADDLE && ledger.giveAllottedPaddle(client, request);
    }

    /**
     * Carries out a request.
     *
     * @throws IllegalArgumentException with the reason for the client, if the request is refused at once
     */
    public void onRequest(RequestKind kind, NodeRef client, AuctionMessage.Request request) {
        long requestId = request.requestId();
        switch (kind) {
            case START -> start(client, request);
            case RELEASE -> release(client, request);
            case RECOVER -> recover(client, request);
            case NAME -> names.onUse(client, requestId, request.client(), RequestArguments.field(request, "name"));
            case MOVE_NAME -> names.onMove(client, requestId, RequestArguments.field(request, "name"));
            case RECORD -> ledger.onRecord(client, request);
            case DESK -> ledger.onDesk(client, request);
            case RESERVE -> ledger.onReserve(client, request);
            case PADDLE -> ledger.onPaddle(client, request);
            case ERASE_NAMES -> ledger.onErase(client, request);
            case CHECK_IN -> web.onCheckIn(client, request);
            case SIGN_IN -> web.onSignIn(client, request);
            case SIGN_OUT -> web.onSignOut(client, request);
            case OWN_CODE -> web.onOwnCode(client, request);
            case ADD_TOKENS, ISSUE_CODES, SET_CONTACTS, BLOCK, PICTURES, EVENT -> web.onChange(client, request);
            case WEB_ADDRESS -> web.onAnnounce(client, request);
            case NO_WEB_ADDRESS -> web.onWithdraw(client, request);
            default -> throw new IllegalArgumentException("unknown request '" + request.kind() + "'");
        }
    }

    private void recover(NodeRef client, AuctionMessage.Request request) {
        recoveries.onRecover(
                client,
                request.requestId(),
                RequestArguments.field(request, "auctionId"),
                RequestArguments.node(request),
                Long.parseLong(RequestArguments.field(request, "epoch")));
    }

    private void start(NodeRef client, AuctionMessage.Request request) {
        if (staffing.isDraining()) {
            answers.give(client, request.requestId(), ReplyCode.NOT_MANAGER, "this manager is stepping down");
        } else {
            starts.onStart(client, request, StartArguments.parse(request.argument()));
        }
    }

    private void release(NodeRef client, AuctionMessage.Request request) {
        String itemId = RequestArguments.field(request, "itemId");
        StartArguments.checkItemId(itemId);
        settlement.onRelease(client, request.requestId(), itemId);
    }
}

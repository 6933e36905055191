package org.gavel.node.verification.simulation.campaign;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gavel.node.verification.linearizability.AuctionVerdict;
import org.gavel.node.verification.linearizability.GuestHistory;
import org.gavel.node.verification.linearizability.HistoryChecker;
import org.gavel.node.verification.linearizability.HistoryFormatException;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.HistoryRecorder.Call;
import org.gavel.node.verification.linearizability.Op;
import org.gavel.node.verification.linearizability.SaleRules;
import org.gavel.node.verification.linearizability.Terms;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebGuest;

/**
 * The history of a run, line by line as {@code --history} writes it, and its verdict. Terms are those that the seller asked for: nothing is taken from a server's
 * word but how a sale of many lots goes. What a client that crashed had under way stays without an answer: nobody knows.
 */
final class RunHistory implements OperationObserver {
    private record Listener(String process, String auctionId) { }

    private record GuestBid(String auctionId, RelayedBid bid) { }

    private final World world;
    private final StringWriter text = new StringWriter();
    private final HistoryRecorder recorder;
    private final Map<Long, Call> calls = new HashMap<>();
    private final GuestHistory guests;
    private final Map<GuestBid, GuestHistory.Bid> guestBids = new HashMap<>();
    private final Set<Uid> everBlocked = new HashSet<>();
    private final Map<Uid, Set<String>> auctionsOfGuests = new HashMap<>();
    private final Map<Listener, Call> results = new HashMap<>();
    /** Answered; of a sale the lots follow. */
    private final Map<Listener, Call> answered = new HashMap<>();
    /** Not answered yet. */
    private final Map<Long, Operation> starts = new LinkedHashMap<>();
    private final Set<String> auctions = new LinkedHashSet<>();

    /** Hears the world's clients from now on. */
    RunHistory(World world) {
        this.world = world;
        recorder = new HistoryRecorder(text, () -> world.nowNs() / 1_000, "simulated", false);
        guests = new GuestHistory(recorder);
        world.observe(this);
    }

    /** Notes the lots that the ledger has changed, of which a client that crashed may have heard nothing. */
    void amended(String saleId, List<String> lots) {
        lots.forEach(lot -> recorder.amended(saleId, lot));
    }

    /** All lines so far. A seller that ended before its answer came has started its auction all the same: others may have heard of it, but not its terms. */
    String lines() {
        for (String auctionId : auctions) {
            String itemId = auctionId.substring(0, auctionId.lastIndexOf('-'));
            starts.values().stream().filter(s -> s.auctionId().equals(itemId)).findFirst().ifPresent(s -> recorder.terms(auctionId, terms(s)));
        }
        // No client may have seen a sale's state, but the ring's claim holds the seller's request.
        world.nodes().stream().map(node -> node.inside().ringState()).filter(Objects::nonNull).flatMap(ring -> ring.directory().auctions().stream())
                .filter(entry -> entry.assignment().item().sale() != null && text.toString().contains('"' + entry.auctionId()))
                .forEach(entry -> recorder.terms(entry.auctionId(), SaleRules.of(entry.assignment().item().sale())));
        return text.toString();
    }

    /**
     * Every auction's answers are explained by one order; a verdict 'unknown' is not enough.
     *
     * @throws Violation otherwise
     */
    void judge() {
        judge(lines());
    }

    static void judge(String lines) {
        try {
            for (AuctionVerdict verdict : new HistoryChecker(HistoryChecker.BUDGET).check(new BufferedReader(new StringReader(lines)))) {
                if (!verdict.isOk()) {
                    throw new Violation(InvariantNames.LINEARIZABLE, verdict.auction() + ": " + verdict.verdict() + ", " + verdict.sentence()
                        + (verdict.stuck().isEmpty() ? "" : "; the first " + verdict.shortestPrefix() + " lines already fail: " + String.join("; ", verdict.stuck())));
                }
            }
        } catch (IOException | HistoryFormatException e) {
            throw new Violation(InvariantNames.LINEARIZABLE, "the history of this run cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void onInvoke(Operation operation) {
        Uid client = uid(operation.process());
        if (operation.kind() != Operation.Kind.START && operation.kind() != Operation.Kind.SALE && !isSale(operation.auctionId())) {
            auctions.add(operation.auctionId());
        }
        switch (operation.kind()) {
            case START -> starts.put(operation.id(), operation);
            case BID -> calls.put(operation.id(), recorder.invoke(Op.BID, operation.auctionId(), client, operation.amountCents()));
            case LEAVE -> calls.put(operation.id(), recorder.invoke(Op.LEAVE, operation.auctionId(), client, 0));
            case JOIN -> {
                calls.put(operation.id(), recorder.invoke(Op.JOIN, operation.auctionId(), client, 0));
                results.computeIfAbsent(new Listener(operation.process(), operation.auctionId()), l -> recorder.invoke(Op.RESULT, l.auctionId(), client, 0));
            }
            case SAY -> {
                Call call = recorder.invoke(operation.auctionId(), client, operation.word());
                if (call != null) {
                    calls.put(operation.id(), call);
                }
            }
            case SALE -> { }
        }
    }

    @Override
    public void onOk(Operation operation, Object result) {
        Call call = calls.remove(operation.id());
        if (call != null) {
            recorder.answered(call, result);
        } else if (starts.remove(operation.id()) != null && result instanceof StartResult started) {
            recorder.terms(started.auctionId(), terms(operation));
        }
    }

    @Override
    public void onBlock(WebGuest guest) {
        if (everBlocked.add(guest.uid())) {
            auctionsOfGuests.getOrDefault(guest.uid(), Set.of()).forEach(auctionId -> guests.block(auctionId, guest.uid()));
        }
    }

    @Override
    public void onRelay(String auctionId, RelayedBid bid) {
        boolean sale = isSale(auctionId);
        if (!sale) {
            auctions.add(auctionId);
        }
        if (auctionsOfGuests.computeIfAbsent(bid.guest(), any -> new LinkedHashSet<>()).add(auctionId) && everBlocked.contains(bid.guest())) {
            guests.block(auctionId, bid.guest());
        }
        guestBids.computeIfAbsent(new GuestBid(auctionId, bid), any -> bid.count() != 1 ? guests.beginPurchase(auctionId, bid.lot(), bid.guest(), bid.cents(), bid.count())
            : guests.begin(auctionId, sale ? bid.lot() : "", bid.guest(), bid.kind(), bid.cents()));
    }

    @Override
    public void onRelayAnswer(String process, String auctionId, RelayedBid bid, RelayAnswer answer) {
        if (answer.seq() > 0 && !answer.hasReason(ReasonCode.AUCTION_OVER)) {
            guestBids.get(new GuestBid(auctionId, bid)).answered(answer.accepted(), answer.seq(), answer.priceCents(), answer.minimumCents());
        }
    }

    /** Its item is in no catalogue. */
    private boolean isSale(String auctionId) {
        return world.settings().items().stream().noneMatch(item -> auctionId.equals(item.id()) || auctionId.startsWith(item.id() + "-"));
    }

    private Terms terms(Operation start) {
        Item item = world.settings().items().stream().filter(i -> i.id().equals(start.auctionId())).findFirst().orElseThrow();
        return new Terms(item.startPriceCents(), item.incrementCents(), item.reserveCents(), uid(start.process()), item.buyNowCents());
    }

    @Override
    public void onFail(Operation operation, String reason) {
        ended(operation, reason, true);
    }

    @Override
    public void onInfo(Operation operation, String reason) {
        ended(operation, reason, false);
    }

    private void ended(Operation operation, String reason, boolean certain) {
        if (certain) {
            starts.remove(operation.id());
        }
        Call call = calls.remove(operation.id());
        if (call != null) {
            recorder.failed(call, reason, certain);
        }
    }

    @Override
    public void onEvent(String process, AuctionEvent event) {
        Listener listener = new Listener(process, event.auctionId());
        Call result = results.get(listener);
        if (result != null && recorder.heard(result, event)) {
            answered.put(listener, results.remove(listener));
        }
    }

    @Override
    public void onSale(String process, SaleInfo sale) {
        recorder.terms(sale);
        Call result = answered.get(new Listener(process, sale.saleId()));
        if (result != null) {
            recorder.heard(result, sale);
        }
    }

    private Uid uid(String process) {
        return world.clients().stream().filter(c -> c.name().equals(process)).map(SimulatedClient::uid).findFirst().orElseThrow();
    }
}

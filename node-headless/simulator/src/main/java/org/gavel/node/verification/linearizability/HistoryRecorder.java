package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gavel.node.verification.linearizability.HistoryEvent.Type;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.session.SecretAmounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Writes what clients ask and are told, as lines of a history. May be called from any thread: a call's line is written before the call is
 * made, an answer's after the answer came, so that the order of the lines is one that really was.
 */
public final class HistoryRecorder implements Closeable {
    /** Operations under way at once, those whose end nobody knows included. */
    public static final int PROCESSES_MAX = 1_000_000;
    private static final int AUCTIONS_MAX = 100_000;
    private static final Set<String> SAME_BILL = Set.of(ReasonCode.SAME_BILL_WINNING.code(), ReasonCode.SAME_BILL_LEADS.code());

    private final Writer out;
    private final LongSupplier clockMicros;
    private final String name;
    private final boolean flushesLines;
    private final PriorityQueue<Integer> freeProcesses = new PriorityQueue<>();
    private final Map<String, JsonObject> auctionsWithTerms = new HashMap<>();
    private final Set<String> amendedLots = new HashSet<>();
    private int processes;
    private IOException failure;
    private boolean closed;

    /**
     * @param out          owned: closed with the recorder
     * @param clockMicros  for people
     * @param name         no other recorder that writes to the same history has it
     * @param flushesLines each line leaves at once, where several programs write one history
     */
    public HistoryRecorder(Writer out, LongSupplier clockMicros, String name, boolean flushesLines) {
        this.out = out;
        this.clockMicros = clockMicros;
        this.name = name;
        this.flushesLines = flushesLines;
    }

    /**
     * One operation under way.
     *
     * @param toSale   said to a sale of many lots
     * @param lotsTold how its lots ended is written down
     */
    public record Call(String process, int place, Op op, String auction, Uid client, boolean toSale, AtomicBoolean lotsTold) { }

    /** What the auction was started with; written once, however often it is told. */
    public void terms(String auction, Terms terms) {
        terms(auction, terms.toJson());
    }

    /** The same of a sale of many lots. */
    public void terms(String saleId, SaleRules rules) {
        terms(saleId, rules.toJson());
    }

    private synchronized void terms(String auction, JsonObject terms) {
        if (terms.has("reserveCents") && knows(auction) && auctionsWithTerms.get(auction).has(Terms.RESERVE_HIDDEN)) {
            auctionsWithTerms.remove(auction);
        }
        if (auctionsWithTerms.size() < AUCTIONS_MAX && auctionsWithTerms.putIfAbsent(auction, terms) == null) {
            write("", Type.TERMS, null, auction, Uid.NOBODY, terms);
        }
    }

    /** True if this recorder has written the auction's terms. */
    synchronized boolean knows(String auction) {
        return auctionsWithTerms.containsKey(auction);
    }

    /** Returns true if the auction is known to be of one item. Its maximum and buy-now are sent like commands to a sale. */
    private synchronized boolean isSingle(String auction) {
        return knows(auction) && !auctionsWithTerms.get(auction).has("way");
    }

    /** Makes the bid and writes down its call and its answer. */
    public CompletableFuture<BidResult> bid(String auction, Uid client, long amountCents, Supplier<CompletableFuture<BidResult>> bid) {
        return record(Op.BID, auction, client, amountCents, () -> false, bid);
    }

    /** Listens along: learns the terms, and how the auction ended. */
    public AuctionListener listener(String auction, Uid client, AuctionListener listener) {
        return listener(auction, client, listener, () -> { });
    }

    /** @param onHeard runs before the listener hears of an event */
    AuctionListener listener(String auction, Uid client, AuctionListener listener, Runnable onHeard) {
        return new Listening(listener, invoke(Op.RESULT, auction, client, 0), onHeard);
    }

    /** Says it to a sale of many lots, and writes down what the judge goes by. */
    <T> CompletableFuture<T> say(String saleId, Uid client, SaleWord word, BooleanSupplier unsent, Supplier<CompletableFuture<T>> call) {
        return SaleLines.op(word) == null ? call.get() : record(invoke(saleId, client, word), unsent, call);
    }

    /** @param unsent asked when the operation was refused: whether it is certain that it never left */
    public <T> CompletableFuture<T> record(Op op, String auction, Uid client, long amountCents, BooleanSupplier unsent, Supplier<CompletableFuture<T>> operation) {
        return record(invoke(op, auction, client, amountCents), unsent, operation);
    }

    private <T> CompletableFuture<T> record(Call call, BooleanSupplier unsent, Supplier<CompletableFuture<T>> operation) {
        CompletableFuture<T> answer = operation.get();
        boolean atOnce = answer.isCompletedExceptionally();
        return answer.whenComplete((result, failed) -> {
            if (failed == null) {
                answered(call, result);
            } else {
                // Refused before it was sent: only then it is certain that it takes no effect.
                failed(call, failed.getMessage(), failed instanceof RefusedException && (atOnce || unsent.getAsBoolean()));
            }
        });
    }

    // ---------------------------------------------------------------- the same, step by step

    /** @param amountCents of a bid, else 0 */
    public Call invoke(Op op, String auction, Uid client, long amountCents) {
        return invoke(op, auction, client, Json.object("amountCents", op.isBid() ? amountCents : null), false);
    }

    /** A word to a sale of many lots; null for one that is not judged. */
    public Call invoke(String saleId, Uid client, SaleWord word) {
        Op op = SaleLines.op(word);
        return op == null ? null : invoke(op, SaleLines.auction(saleId, word.lot()), client, SaleLines.asked(word), true);
    }

    private synchronized Call invoke(Op op, String auction, Uid client, JsonObject asked, boolean toSale) {
        int place = freeProcesses.isEmpty() ? ++processes : freeProcesses.poll();
        if (processes > PROCESSES_MAX && failure == null) {
            failure = new IOException("more than " + PROCESSES_MAX + " operations are in flight; the history ends here");
        }
        Call call = new Call(name + "." + place, place, op, auction, client, toSale, new AtomicBoolean());
        write(call.process, Type.INVOKE, op, auction, client, asked);
        return call;
    }

    /**
     * The answer came. Place 0 in it means that the client library went by the auction's end: what was rejected was not sent or not taken, and of an accepted bid
     * nobody knows the place.
     *
     * @param result a {@link BidResult}, {@link JoinResult} or {@link LeaveResult}
     */
    public void answered(Call call, Object result) {
        Answer told = result instanceof BidResult bid ? call.toSale && !isSingle(call.auction) ? SaleLines.answer(bid) : answer(bid) : result instanceof JoinResult join ? Answer.done(join.seq())
            : Answer.done(((LeaveResult) result).seq());
        if (result instanceof BidResult bid) {
            noteSameBill(call, bid.outcome());
        }
        if (result instanceof BidResult bid && ReasonCode.WRONG_CURRENCY.code().equals(bid.reasonCode())) {
            failed(call, "the amount was in another currency", true);
        } else if (told.seq() == 0) {
            failed(call, "the auction is over", !(result instanceof BidResult bid && bid.accepted()));
        } else {
            JsonObject json = told.toJson(call.op);
            if (call.toSale && !((BidResult) result).outcome().lot().isEmpty()) {
                json.addProperty("lot", ((BidResult) result).outcome().lot());
            }
            if (call.toSale && call.op.isBid() && result instanceof BidResult bid && bid.accepted() && !bid.winning()) {
                json.addProperty("by", bid.outcome().by());
            }
            returned(call, Type.OK, json);
        }
    }

    /** Records, once, that the ledger has changed what a lot does. */
    public synchronized void amended(String saleId, String lot) {
        String auction = SaleLines.auction(saleId, lot);
        if (amendedLots.add(auction)) {
            write(name + ".ledger." + amendedLots.size(), Type.INVOKE, Op.AMEND, auction, Uid.NOBODY, new JsonObject());
        }
    }

    private void noteSameBill(Call call, ReportedOutcome outcome) {
        if (SAME_BILL.stream().anyMatch(code -> code.equals(outcome.reasonCode()))) {
            amended(call.auction.split("/")[0], outcome.lot());
        }
    }

    /** Records a sale's terms. A client that joins before the sale opens gets a snapshot without them. */
    public void terms(SaleInfo sale) {
        if (sale.terms() != null && !knows(sale.saleId())) {
            terms(sale.saleId(), SaleRules.of(sale.terms()));
        }
    }

    /** A client that listens is shown a sale: once it is over, that is how each lot ended. */
    public synchronized void heard(Call result, SaleInfo sale) {
        sale.lots().stream().filter(lot -> lot.hasFixedPrice() && lot.fixedPrice().uncorrected() != null).forEach(lot -> amended(sale.saleId(), lot.lot()));
        if (sale.phase() == SalePhase.FINISHED && !result.lotsTold.getAndSet(true)) {
            SaleLines.results(sale).forEach((lot, end) -> write(result.process + "/" + SaleArguments.key(lot), Type.OK, Op.RESULT, SaleLines.auction(result.auction, lot), result.client,
                end.toJson(Op.RESULT)));
        }
    }

    /** @param certain it takes no effect; else nobody knows */
    public void failed(Call call, String reason, boolean certain) {
        returned(call, certain ? Type.FAIL : Type.INFO, Json.object("reason", String.valueOf(reason)));
    }

    /** An event of the auction's order reached a client whose {@link Op#RESULT} is under way; true if that is answered by it. */
    public boolean heard(Call result, AuctionEvent event) {
        noteSameBill(result, event.outcome());
        switch (event.kind()) {
            case SNAPSHOT -> learnTerms(result.auction, event.outcome());
            case CLOSED -> {
                ReportedOutcome end = event.outcome();
                boolean cancelled = end.kind() == EntryKind.CANCELLED;
                // The INM's word when all nodes of an auction are gone: it knows no standing, and its zeros claim none.
                boolean standing = !cancelled || end.endsAtMs() > 0;
                returned(result, Type.OK, new Answer(true, event.seq(), standing ? end.priceCents() : Answer.ABSENT, Answer.ABSENT,
                    standing ? end.bids() : Answer.ABSENT, uid(end.winner()), end.sold(), cancelled).toJson(Op.RESULT));
                return true;
            }
            default -> { }
        }
        return false;
    }

    private static Answer answer(BidResult result) {
        ReportedOutcome outcome = result.outcome();
        return new Answer(result.accepted(), result.seq(), outcome.priceCents(), outcome.minimumCents(), outcome.bids(),
            outcome.bids() == ReportedOutcome.ABSENT ? null : uid(outcome.leader()), false, false);
    }

    private static Uid uid(String hex) {
        return hex.isEmpty() ? Uid.NOBODY : Uid.parseHex(hex);
    }

    private void learnTerms(String auction, ReportedOutcome snapshot) {
        try {
            JsonFields state = JsonFields.of(JsonFields.element(snapshot.json(), "the snapshot"), "the snapshot");
            if (!state.has("item")) {
                return;
            }
            JsonFields prices = state.object("item", "the item");
            if (prices.has("sale")) {
                terms(auction, SaleRules.of(Item.fromJson(prices).sale()));
                return;
            }
            Terms known = new Terms(prices.number("startPriceCents"), prices.number("incrementCents"), prices.numberOr("reserveCents", null),
                state.has("seller") ? state.uid("seller") : Uid.NOBODY, prices.numberOr("buyNowCents", null));
            boolean isHidden = known.reserveCents() == null && state.has(SecretAmounts.RESERVE_MET);
            terms(auction, Json.add(known.toJson(), Terms.RESERVE_HIDDEN, isHidden ? true : null));
        } catch (MalformedException e) {
            synchronized (this) {
                failure = new IOException("cannot read a snapshot: " + e.getMessage(), e);
            }
        }
    }

    synchronized void returned(Call call, Type type, JsonObject value) {
        write(call.process, type, call.op, call.auction, call.client, value);
        if (type != Type.INFO) {
            freeProcesses.add(call.place);
        }
    }

    private void write(String process, Type type, Op op, String auction, Uid client, JsonObject value) {
        if (failure != null || closed) {
            return;
        }
        try {
            // One write a line: programs that append to one file do not mix theirs.
            out.write(HistoryEvent.line(clockMicros.getAsLong(), process, type, op, auction, client, value) + "\n");
            if (flushesLines) {
                out.flush();
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    /**
     * Ends the history; what is under way stays without an answer in it.
     *
     * @throws IOException if a line could not be written, now or before: the history is of no use then
     */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        out.close();
        if (failure != null) {
            throw failure;
        }
    }

    private final class Listening implements AuctionListener {
        private final AuctionListener listener;
        private final Call result;
        private final Runnable onHeard;
        private boolean told;

        Listening(AuctionListener listener, Call result, Runnable onHeard) {
            this.listener = listener;
            this.result = result;
            this.onHeard = onHeard;
        }

        @Override
        public void onEvent(AuctionEvent event) {
            told |= !told && heard(result, event);
            onHeard.run();
            listener.onEvent(event);
        }

        @Override
        public void onSale(SaleInfo sale) {
            // A single auction that is only shown as a sale keeps its own terms and result.
            if (!seesAuctionAsSale() || knows(result.auction) && !isSingle(result.auction)) {
                terms(sale);
                heard(result, sale);
            }
            listener.onSale(sale);
        }

        @Override
        public boolean seesAuctionAsSale() {
            return listener.seesAuctionAsSale();
        }

        @Override
        public void onNotice(NoticeKind kind, String sentence) {
            listener.onNotice(kind, sentence);
        }

        @Override
        public void onEnd(ClientException failed) {
            listener.onEnd(failed);
        }
    }
}

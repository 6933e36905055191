package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import java.util.concurrent.atomic.AtomicReference;
import org.gavel.node.verification.linearizability.HistoryRecorder.Call;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;

/**
 * Adds guests' bids through web nodes to a history. It may be called from any thread.
 *
 * <p>All attempts with one idempotency key are one operation, from the first attempt to the final answer. The same
 * history must hold the terms and the clerks' commands, for example from a {@link RecordedHouse}.
 */
public final class GuestHistory {
    private static final int HTTP_OK = 200;

    private final HistoryRecorder recorder;

    public GuestHistory(HistoryRecorder recorder) {
        this.recorder = recorder;
    }

    /**
     * Records a bid just before its first attempt.
     *
     * @param lot the lot's number, or empty in an auction of one item
     * @param guest the ID that the web directory gives the guest
     */
    public Bid begin(String saleId, String lot, Uid guest, BidKind kind, long cents) {
        return new Bid(recorder.invoke(Op.of(kind), SaleLines.auction(saleId, lot), guest, cents));
    }

    /** Records a purchase of several at a fixed price, just before its first attempt. */
    public Bid beginPurchase(String saleId, String lot, Uid guest, long eachCents, int count) {
        return new Bid(recorder.invoke(
                saleId, guest, SaleWord.buyNow(lot, eachCents, 0).times(count)));
    }

    /** Records that a clerk is about to block a guest. The guest's maxima in this auction may end from now on. */
    public void block(String auctionId, Uid guest) {
        recorder.failed(recorder.invoke(Op.BLOCK, auctionId, guest, 0), "a block takes effect later", false);
    }

    /** Records how each lot of a finished sale ended, without which a lot's last bid could be lost unnoticed. */
    public void results(SaleInfo sale, Uid reader) {
        if (sale.phase() != SalePhase.FINISHED) {
            throw new IllegalArgumentException(sale.saleId() + " has no results yet; end the sale first");
        }
        recorder.heard(recorder.invoke(Op.RESULT, sale.saleId(), reader, 0), sale);
    }

    /** Stands for one key. If it never gets an answer, the checker allows it to have taken effect once, or never. */
    public final class Bid {
        private final Call call;
        private final AtomicReference<Answer> first = new AtomicReference<>();

        private Bid(Call call) {
            this.call = call;
        }

        /**
         * Records the HTTP response to an attempt. An error is no answer, because another attempt may have counted.
         *
         * @return whether the auction has judged the bid
         * @throws IllegalStateException if an earlier attempt got another answer
         */
        public boolean response(int status, JsonObject body) {
            if (status == HTTP_OK) {
                answered(
                        body.get("result").getAsString().equals("accepted"),
                        body.get("seq").getAsLong(),
                        body.get("priceCents").getAsLong(),
                        body.get("minimumCents").getAsLong());
            }
            return status == HTTP_OK;
        }

        /**
         * Records the auction's answer to an attempt. The fields {@code winning} and {@code maximumCents} are left out,
         * because they describe a later moment.
         *
         * @param minimumCents the minimum next bid, or 0 if the lot takes none
         * @throws IllegalStateException if an earlier attempt got another answer
         */
        public void answered(boolean accepted, long seq, long priceCents, long minimumCents) {
            long minimum = minimumCents == 0 ? Answer.ABSENT : minimumCents;
            Answer answer = new Answer(accepted, seq, priceCents, minimum, Answer.ABSENT, null, false, false);
            if (first.compareAndSet(null, answer)) {
                recorder.returned(call, HistoryEvent.Type.OK, answer.toJson(call.op()));
            } else if (!first.get().equals(answer)) {
                throw new IllegalStateException("one key got two answers in " + call.auction() + ": "
                        + first.get().toJson(call.op()) + " and " + answer.toJson(call.op()));
            }
        }
    }
}

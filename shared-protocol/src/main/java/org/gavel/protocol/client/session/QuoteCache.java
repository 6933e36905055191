package org.gavel.protocol.client.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionSnapshot;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Keeps the latest outcome of one auction in order to answer requests for a quote. The outcome is parsed only on
 * request, because tens of thousands may arrive each second.
 */
final class QuoteCache {
    private final Uid bidder;
    private final List<CompletableFuture<Quote>> pending = new ArrayList<>();
    private Outcome newest;
    /** The price rules of the item, or null while they are unknown and in a sale of many lots. */
    private PriceRules rules;
    /** The last maximum that this bidder has set, from any program. It may have been outbid since. */
    private long maximumCents;

    QuoteCache(Uid bidder) {
        this.bidder = bidder;
    }

    /** Records the snapshot of a running auction, with its secrets. */
    void onSnapshot(Outcome snapshot) {
        if (snapshot.text("item", null) != null && snapshot.text("sale", null) == null) {
            try {
                AuctionSnapshot item = AuctionSnapshot.fromBytes(snapshot.json().getBytes(StandardCharsets.UTF_8));
                rules = PriceRules.of(item.terms().item());
                maximumCents =
                        bidder.equals(item.standing().leader()) ? item.highBid().maximumCents() : 0;
            } catch (MalformedException e) {
                rules = null; // The node runs another version. The price is still quoted.
            }
        }
        onOutcome(snapshot);
    }

    /** Records a committed entry of a running auction. */
    void onEntry(LogEntry entry, Outcome outcome) {
        boolean opens = !outcome.isBid() && outcome.type().equals("open");
        boolean setsMaximum =
                entry.client().equals(bidder) && AuctionCommand.isMaximum(entry.bytes(), LogEntry.HEADER_BYTES);
        if ((opens || setsMaximum) && outcome.result().equals("accepted")) {
            read(entry.body());
        } else if (endsOwnMaximum(entry, outcome)) {
            maximumCents = 0;
        }
        onOutcome(outcome);
    }

    private boolean endsOwnMaximum(LogEntry entry, Outcome outcome) {
        return !outcome.isBid()
                && outcome.type().equals(EndMaximums.TYPE)
                && outcome.result().equals("accepted")
                && Arrays.equals(entry.body(), new EndMaximums(bidder).toBytes());
    }

    private void read(byte[] body) {
        try {
            AuctionCommand command = AuctionCommand.parse(body);
            if (command.terms() == null) {
                maximumCents = command.amountCents();
            } else if (command.terms().item().sale() == null) {
                rules = PriceRules.of(command.terms().item());
            }
        } catch (MalformedException e) {
            rules = null; // The node runs another version. The price is still quoted.
        }
    }

    /** Entries that concern only the group have no price and are skipped. */
    private void onOutcome(Outcome outcome) {
        if (outcome.isBid() || outcome.priceCents() != Outcome.ABSENT) {
            newest = outcome;
            answer(pending.isEmpty() ? null : quote());
        }
    }

    /** Returns a quote that completes at once, or when the auction's state first arrives. */
    CompletableFuture<Quote> ask() {
        CompletableFuture<Quote> answer = new CompletableFuture<>();
        pending.add(answer);
        if (newest != null) {
            answer(quote());
        }
        return answer;
    }

    /**
     * Completes all pending requests.
     *
     * @param failure the error to report, or null if the auction is over
     */
    void end(ClientException failure) {
        if (failure == null) {
            answer(Quote.UNKNOWN);
        } else {
            drain().forEach(one -> one.completeExceptionally(failure));
        }
    }

    private Quote quote() {
        long priceCents = newest.priceCents();
        boolean leads = newest.leader().equals(bidder.toString());
        long buyNowCents = rules == null ? 0 : rules.buyNowOffer(newest.bids(), priceCents);
        // A maximum below the price was outbid, or its owner has since bid more.
        boolean hasMaximum = rules != null && leads && maximumCents >= priceCents;
        return new Quote(
                priceCents,
                newest.minimumCents(),
                leads,
                hasMaximum ? maximumCents : null,
                buyNowCents == 0 ? null : buyNowCents);
    }

    private void answer(Quote quote) {
        drain().forEach(one -> one.complete(quote));
    }

    private List<CompletableFuture<Quote>> drain() {
        List<CompletableFuture<Quote>> all = List.copyOf(pending);
        pending.clear();
        return all;
    }
}

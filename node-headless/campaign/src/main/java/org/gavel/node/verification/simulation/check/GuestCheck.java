package org.gavel.node.verification.simulation.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebGuest;

/**
 * Checks that a token always checks in the same guest, and that every web node answers a key with the outcome of its
 * first entry in the log. The {@link AuctionModel} checks that later entries with that key have no effect. It also
 * makes the checks of the reception.
 */
final class GuestCheck extends ReceptionCheck {
    private final Function<String, AuctionRecord> auctions;
    private final Consumer<Violation> violations;
    private final Map<String, WebGuest> guests = new HashMap<>();
    private final Set<Uid> everBlocked = new HashSet<>();

    /** @param auctions looks up an auction by ID; returns null if nothing of it was ever committed */
    GuestCheck(Function<String, AuctionRecord> auctions, Consumer<Violation> violations) {
        super(violations);
        this.auctions = auctions;
        this.violations = violations;
    }

    @Override
    public void onCheckIn(String token, WebGuest guest) {
        guests.forEach((otherToken, other) -> {
            boolean same = token.equals(otherToken);
            if (same != guest.uid().equals(other.uid()) || same != (guest.paddle() == other.paddle())) {
                violations.accept(new Violation(
                        InvariantNames.ONE_GUEST,
                        (same ? "one token" : "two tokens") + " checked in " + other + " and " + guest));
            }
        });
        guests.put(token, guest);
        super.onCheckIn(token, guest);
    }

    @Override
    public void onBlock(WebGuest guest) {
        everBlocked.add(guest.uid());
    }

    @Override
    public void onRelayAnswer(String process, String auctionId, RelayedBid bid, RelayAnswer answer) {
        AuctionRecord auction = auctions.apply(auctionId);
        RelayedKeys.First first = auction == null ? null : auction.model().firstWithKeyOf(bid);
        if (!isRight(bid, answer, first)) {
            violations.accept(new Violation(
                    InvariantNames.KEY_ONCE,
                    process + " answered " + bid + " in " + auctionId + " with " + answer + ", but "
                            + (first == null ? "the log lacks its key" : "its key was first used by " + first)));
        }
    }

    private boolean isRight(RelayedBid bid, RelayAnswer answer, RelayedKeys.First first) {
        if (answer.hasReason(ReasonCode.GUEST_BLOCKED)) {
            // The refusal does not use the key up, and the auctioneer's copy of the ring may lag behind an unblock.
            return answer.seq() == 0 && everBlocked.contains(bid.guest());
        }
        if (answer.hasReason(ReasonCode.AUCTION_OVER)) {
            // A stored result has no keys, so this is no answer to the bid, unless it names a place in the log.
            return answer.seq() == 0 || first != null && !first.outcome().accepted();
        }
        if (first == null || !first.isFor(bid)) {
            return first != null && answer.hasReason(ReasonCode.KEY_REUSED);
        }
        Outcome outcome = first.outcome();
        return answer.seq() == first.index()
                && answer.accepted() == outcome.accepted()
                && answer.priceCents() == outcome.standing().priceCents()
                && answer.minimumCents() == outcome.standing().minimumCents()
                && (answer.accepted() || answer.reason().equals(outcome.reason()));
    }
}

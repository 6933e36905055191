package org.gavel.protocol.auction.relay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.BidDetails;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Outcome.Result;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The part of an auction's state that applies each {@link RelayedBid} once. A first submission has the outcome of an
 * ordinary bid by the guest. Any other has an outcome of the type {@link RelayedBid#TYPE} and changes nothing.
 *
 * <p>When a table is full, the guest who holds the most of it loses their oldest entry, so that one guest's flood of
 * bids cannot make the auction forget another's.
 */
public final class RelayedBids {
    /** A phone repeats only its latest requests. */
    static final int KEYS_PER_GUEST_MAX = 32;
    /** Every client receives the keys in its snapshot. At this number, each guest still keeps at least one. */
    static final int KEYS_MAX = Bidders.PARTICIPANTS_MAX;
    /** The most pairs of guest and lot, which is about a hundred lots for each of 300 guests. */
    static final int LOTS_MAX = 32_768;

    private static final List<ReasonCode> REFUSALS = List.of(ReasonCode.GUEST_BLOCKED, ReasonCode.UNKNOWN_GUEST);
    private static final int CODE_CHARS_MAX = 40;

    /** The auction that judges the bids. */
    public interface Auction {
        Outcome bid(CommandId id, AuctionCommand command);

        void onBlocked(RelayedBid bid);

        Outcome outcome(String type, Result result, Uid by, long amountCents, Reason why);

        boolean isSale();

        Optional<LotState> lot(String number);
    }

    private final Auction auction;
    private final Bidders bidders;
    private final Map<Uid, GuestMemory> guests = new LinkedHashMap<>();
    private int keyCount;
    private int lotCount;

    public RelayedBids(Auction auction, Bidders bidders) {
        this.auction = auction;
        this.bidders = bidders;
    }

    /** Applies the command that extends from {@code start} to the end of the array. */
    public Outcome apply(long seq, CommandId id, byte[] bytes, int start) {
        try {
            JsonFields json = JsonFields.parse(Arrays.copyOfRange(bytes, start, bytes.length), "the command");
            return json.has("refused") ? refusal(json) : apply(seq, id, RelayedBid.fromJson(json));
        } catch (MalformedException e) {
            return noBid(Result.REJECTED, id.client(), ReasonCode.MALFORMED_COMMAND.with());
        }
    }

    private Outcome refusal(JsonFields json) throws MalformedException {
        ReasonCode why = ReasonCode.find(json.text("refused", CODE_CHARS_MAX))
                .filter(REFUSALS::contains)
                .orElse(ReasonCode.MALFORMED_COMMAND);
        if (why == ReasonCode.GUEST_BLOCKED && json.has("kind")) {
            auction.onBlocked(RelayedBid.fromJson(json));
        }
        return noBid(Result.REJECTED, json.uid("guest"), why.with());
    }

    private Outcome apply(long seq, CommandId id, RelayedBid bid) {
        Uid guest = bid.guest();
        Optional<FirstAnswer> first = answerTo(bid);
        if (first.isPresent()) {
            return first.get().isFor(bid)
                    ? noBid(Result.VOID, guest, ReasonCode.BID_REPEATED.with())
                    : noBid(Result.REJECTED, guest, ReasonCode.KEY_REUSED.with());
        }
        if (guests.size() >= Bidders.PARTICIPANTS_MAX && !guests.containsKey(guest)) {
            return noBid(Result.REJECTED, guest, ReasonCode.TOO_MANY_PARTICIPANTS.with(Bidders.PARTICIPANTS_MAX));
        }
        Outcome outcome = aboutTheLot(place(new CommandId(guest, id.session(), id.sequence()), bid), bid);
        remember(guest, FirstAnswer.of(bid, seq, outcome), outcome.lot());
        return outcome;
    }

    private Outcome place(CommandId id, RelayedBid bid) {
        if (bidders.of(bid.guest()) != null) {
            return auction.bid(id, bid.command());
        }
        Optional<Reason> rejection = bidders.checkAdmission(bid.guest(), bid.name());
        if (rejection.isPresent()) {
            return noBid(Result.REJECTED, bid.guest(), rejection.get());
        }
        Participant guest = new Participant(bid.guest(), bid.name(), 0, bid.paddle());
        return bidders.admitIfAccepted(guest, () -> auction.bid(id, bid.command()));
    }

    /** A rejection that names no lot holds the total of the sale, which a guest would take for the price of the lot. */
    private Outcome aboutTheLot(Outcome outcome, RelayedBid bid) {
        if (!auction.isSale() || !outcome.lot().isEmpty()) {
            return outcome;
        }
        Optional<LotState> lot = auction.lot(bid.lot());
        return new Outcome(
                outcome.type(),
                outcome.result(),
                outcome.by(),
                outcome.name(),
                outcome.amountCents(),
                lot.map(LotState::standing).orElse(Standing.NONE),
                false,
                outcome.why(),
                CommandId.NONE,
                lot.map(known -> known.lot().number()).orElse(""),
                0,
                BidDetails.NONE);
    }

    private Outcome noBid(Result result, Uid by, Reason why) {
        return auction.outcome(RelayedBid.TYPE, result, by, 0, why);
    }

    private void remember(Uid guest, FirstAnswer answer, String lot) {
        GuestMemory known = guests.getOrDefault(guest, new GuestMemory(guest, List.of(), List.of()));
        boolean newLot = answer.accepted() && !known.lots().contains(lot);
        GuestMemory memory =
                new GuestMemory(guest, plus(known.answers(), answer), newLot ? plus(known.lots(), lot) : known.lots());
        put(memory.answers().size() > KEYS_PER_GUEST_MAX ? memory.withoutOldestAnswer() : memory);
        if (keyCount > KEYS_MAX) {
            put(largest(one -> one.answers().size()).withoutOldestAnswer());
        }
        if (lotCount > LOTS_MAX) {
            put(largest(one -> one.lots().size()).withoutOldestLot());
        }
    }

    private static <T> List<T> plus(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }

    private GuestMemory largest(ToIntFunction<GuestMemory> size) {
        return Collections.max(guests.values(), Comparator.comparingInt(size));
    }

    private void put(GuestMemory memory) {
        GuestMemory before = guests.put(memory.guest(), memory);
        keyCount +=
                memory.answers().size() - (before == null ? 0 : before.answers().size());
        lotCount += memory.lots().size() - (before == null ? 0 : before.lots().size());
    }

    /** Returns the answer that is remembered under the guest and key of this bid. */
    public Optional<FirstAnswer> answerTo(RelayedBid bid) {
        return Optional.ofNullable(guests.get(bid.guest())).flatMap(memory -> memory.answerTo(bid.key()));
    }

    public List<GuestMemory> snapshot() {
        return List.copyOf(guests.values());
    }

    public void restore(List<GuestMemory> snapshot) {
        guests.clear();
        keyCount = 0;
        lotCount = 0;
        snapshot.forEach(this::put);
    }
}

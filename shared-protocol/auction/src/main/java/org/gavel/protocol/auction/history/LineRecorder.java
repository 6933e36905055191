package org.gavel.protocol.auction.history;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gavel.protocol.auction.BidEffect;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.ClockStamp;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Turns what the rules have decided about one entry into lines of the history. A client's replica has no history, and
 * its recorder does nothing.
 */
public final class LineRecorder {

    /** No break in a class or a sale is this long, and no two clocks in one room differ by it. */
    private static final long REST_MS_MIN = TimeUnit.HOURS.toMillis(6);

    private final Bidders bidders;

    /** This is null in a client's replica. */
    private BidHistory history;

    private boolean isRecording;
    private long seq;
    private long timeMs;
    private Uid sender = Uid.NOBODY;
    private String senderName = "";
    private boolean isRelayed;
    /** This is only shown to users, so no snapshot has it. */
    private OptionalLong restedSinceMs = OptionalLong.empty();

    public LineRecorder(Bidders bidders, BidHistory history) {
        this.bidders = bidders;
        this.history = history;
    }

    public BidHistory history() {
        return history;
    }

    public void restore(Supplier<BidHistory> restored) {
        history = history == null ? null : restored.get();
    }

    /** Begins an entry. The history stays as it was at the end, so that every replica reports the same one. */
    public void begin(long index, long auctionTimeMs, Uid client, byte[] bytes, int start, boolean isOver) {
        isRecording = history != null && !isOver;
        if (isRecording) {
            seq = Math.max(index, history.seq() + 1);
            sender = client;
            senderName = "";
            isRelayed = RelayedBid.isRelayed(bytes, start);
            long wallClockMs = ClockStamp.read(bytes, start);
            if (wallClockMs != 0) {
                restedSinceMs = restedSinceMs(auctionTimeMs, wallClockMs);
                history.setClock(auctionTimeMs, wallClockMs);
            }
            timeMs = auctionTimeMs;
        }
    }

    /** Returns the time of the last command before the auction's clock stood for hours, given both clocks now. */
    public OptionalLong restedSinceMs(long auctionTimeMs, long wallClockMs) {
        boolean hasJustRested = wallClockMs - history.wallClockAt(auctionTimeMs).orElse(wallClockMs) >= REST_MS_MIN;
        return hasJustRested ? nowMs() : restedSinceMs;
    }

    /** Takes over the history that a {@code go-on} carries, if it has one. */
    public void adoptFrom(byte[] bytes, int start) throws MalformedException {
        String encoded = JsonFields.parse(Arrays.copyOfRange(bytes, start, bytes.length), "the command")
                .textOr("history", Integer.MAX_VALUE, "");
        if (isRecording && !encoded.isEmpty()) {
            OptionalLong stamped = nowMs();
            history = BidHistory.decode(encoded);
            stamped.ifPresent(wallClockMs -> history.setClock(timeMs, wallClockMs));
        }
    }

    /** Notes the name under which the sender has given the command. */
    public void onSigned(String name) {
        senderName = name;
    }

    public OptionalLong nowMs() {
        return history.wallClockAt(timeMs);
    }

    // ---------------------------------------------------------------- bids

    public void onBid(
            String lot, BidKind kind, long amountCents, Participant bidder, boolean byClerk, BidEffect effect) {
        if (!isRecording) {
            return;
        }
        if (bidder.bids() == 0) {
            onNamed(bidder);
        } // A refusal may have listed this bidder without a name.
        Source source = sourceOf(byClerk);
        if (kind == BidKind.MAXIMUM) {
            add(lot, Kind.MAXIMUM, source, Person.of(bidder), amountCents, 1, Reason.NONE);
        }
        if (effect.after().bids() - effect.before().bids() > 1) {
            addBid(lot, effect.loser().bidder(), effect.loser().amountCents(), bidder, kind, source);
        }
        if (effect.placesBid()) {
            addBid(lot, effect.after().leader(), effect.after().priceCents(), bidder, kind, source);
        }
    }

    private void addBid(String lot, Uid whose, long cents, Participant commander, BidKind kind, Source source) {
        boolean isOwn = whose.equals(commander.uid());
        history.add(new HistoryLine(
                seq,
                nowMs(),
                lot,
                Kind.BID,
                isOwn && kind != BidKind.MAXIMUM ? source : Source.MAXIMUM,
                isOwn ? Person.of(commander) : person(whose),
                isOwn && source == Source.CLERK ? author() : Person.NOBODY,
                cents,
                1,
                false,
                Reason.NONE));
    }

    /** Notes the terms under which this entry bids on a lot of a sale; see {@link ReplayNotes#onEntry}. */
    public void onTerms(SaleLot lot, List<Integer> partners, Uid maximumSetter) {
        if (isRecording) {
            history.notesOf(lot.number()).onEntry(seq, lot, partners, maximumSetter);
        }
    }

    /** Notes that a clerk has confirmed this entry's bid below the asking price. */
    public void onBelowAsking(SaleLot lot) {
        if (isRecording) {
            history.notesOf(lot.number()).onBelowAsking(seq);
        }
    }

    /** Discards the bids of a lot that is offered afresh. */
    public void onNewOffer(LotState lot) {
        rewrite(lot, Strikes::ofNewOffer);
        if (isRecording) {
            history.find(lot.lot().number()).ifPresent(stored -> stored.setNotes(new ReplayNotes()));
        }
    }

    /** Records the bid with which a maximum meets a reserve, if the price has changed. */
    public void onLifted(LotState before, Standing after) {
        if (after.bids() > before.standing().bids()) {
            add(
                    before.lot().number(),
                    Kind.BID,
                    Source.MAXIMUM,
                    person(after.leader()),
                    after.priceCents(),
                    1,
                    Reason.NONE);
        }
    }

    public void onPurchase(LotState lot, Participant buyer, SaleWord word) {
        onNamed(buyer);
        add(
                lot.lot().number(),
                Kind.PURCHASE,
                sourceOf(word.isClerks()),
                Person.of(buyer),
                word.amountCents(),
                word.count(),
                Reason.NONE);
    }

    /** The name may be the very reason for the refusal, and is then left out. */
    public void onRefused(String lot, SaleWord word, Participant bidder, Reason reason) {
        if (isRecording) {
            boolean isMaximum = word.bidKind() == BidKind.MAXIMUM;
            Person person = Participant.checkName(bidder.name()).isEmpty() ? Person.of(bidder) : person(bidder.uid());
            add(
                    lot,
                    isMaximum ? Kind.REFUSED_MAXIMUM : Kind.REFUSED_BID,
                    sourceOf(word.isClerks()),
                    person,
                    isMaximum ? 0 : word.amountCents(),
                    word.count(),
                    reason);
        }
    }

    /** This also covers a maximum that is outbid, because an undo or a removal would bring it back. */
    public void onMaximumEnded(String lot, Uid bidder) {
        boolean hasOne = isRecording
                && history.find(lot).stream()
                        .flatMap(stored -> stored.lines().stream())
                        .filter(line -> (!line.struck() || Strikes.isCommand(line))
                                && line.bidder().id().equals(bidder))
                        .map(HistoryLine::kind)
                        .filter(kind -> kind == Kind.MAXIMUM || kind == Kind.MAXIMUM_ENDED)
                        .reduce((earlier, later) -> later)
                        .equals(Optional.of(Kind.MAXIMUM));
        if (isRecording) {
            history.find(lot).ifPresent(stored -> stored.notes().onMaximumEnded(bidder));
        }
        if (hasOne) {
            add(lot, Kind.MAXIMUM_ENDED, Source.CLOCK, person(bidder), 0, 1, Reason.NONE);
        }
    }

    /** Returns the bidders whose maximum on this lot a replay may bring back. */
    public Stream<Uid> maximumSetters(LotState lot) {
        return Stream.ofNullable(history)
                .flatMap(kept -> kept.find(lot.lot().number()).stream())
                .flatMap(stored -> stored.notes().maximumSetters());
    }

    public void onNamed(Participant participant) {
        if (isRecording) {
            history.rename(Person.of(participant));
        }
    }

    // ---------------------------------------------------------------- the clerks and the clock

    /** Records an accepted command of a clerk, unless the lines of its effects already show it. */
    public void onCommand(SaleWord word, CommandResult result) {
        String lot = result.lot() == null ? "" : result.lot().lot().number();
        switch (word.action()) {
            case BID, MAXIMUM, BUY_NOW, SOLD, PASSED, ACCEPT, UNDO, CLOSE_LOTS, REMOVE_BIDS, CLERK, UNKNOWN -> {}
            case WITHDRAW -> addClerks(lot, Kind.WITHDRAWN, result.reason());
            case RESTORE -> addClerks(lot, Kind.RESTORED, Reason.NONE);
            case REOFFER -> addClerks(lot, Kind.REOFFERED, result.reason());
            default -> addClerks(lot, Kind.COMMAND, new Reason(word.type(), List.of(), details(word)));
        }
    }

    private static String details(SaleWord word) {
        return switch (word.action()) {
            case LOTS ->
                word.lots().size() == 1
                        ? "lot " + word.lots().get(0).number()
                        : word.lots().size() + " lots";
            case EDIT, REMOVE -> "lot " + word.lots().get(0).number();
            case MOVE_END ->
                TimeUnit.MILLISECONDS.toSeconds(Math.abs(word.byMs())) + (word.byMs() > 0 ? " s later" : " s earlier");
            case CLOSES -> "in " + TimeUnit.MILLISECONDS.toMinutes(word.atMs() - word.sentAtMs()) + " min";
            case PADDLE -> word.paddle() + " " + word.text();
            default -> word.text();
        };
    }

    public void onClosed(LotState lot) {
        addClerks(lot.lot().number(), Kind.CLOSED, Reason.NONE);
    }

    /** @param byClerk whether a clerk has decided it, and not the clock or a buy-now */
    public void onHammer(String lot, boolean isSold, Uid buyer, long cents, boolean byClerk) {
        add(
                lot,
                isSold ? Kind.SOLD : Kind.PASSED,
                byClerk ? Source.CLERK : Source.CLOCK,
                isSold ? person(buyer) : Person.NOBODY,
                isSold ? cents : 0,
                1,
                Reason.NONE);
    }

    public void onEndedEarly() {
        add("", Kind.ENDED, Source.CLIENT, Person.NOBODY, 0, 1, Reason.NONE);
    }

    public void onFinished(List<Uid> staff) {
        if (isRecording) {
            history.finish(staff);
        }
    }

    public void onUndone(LotState lot, Undone what, Reason remark) {
        Participant bidder = what.paddle() == 0 ? null : bidders.ofPaddle(what.paddle());
        add(
                lot.lot().number(),
                Kind.UNDO,
                Source.CLERK,
                bidder == null ? Person.NOBODY : Person.of(bidder),
                what.amountCents(),
                1,
                remark);
    }

    public void onRemoved(LotState lot, Participant guest, int bids, Reason remark) {
        add(lot.lot().number(), Kind.REMOVAL, Source.CLERK, Person.of(guest), 0, bids, remark);
    }

    public void rewrite(LotState lot, UnaryOperator<List<HistoryLine>> change) {
        if (isRecording) {
            history.rewrite(lot.lot().number(), change);
        }
    }

    private void addClerks(String lot, Kind kind, Reason reason) {
        add(lot, kind, Source.CLERK, Person.NOBODY, 0, 1, reason);
    }

    private void add(String lot, Kind kind, Source source, Person bidder, long cents, int count, Reason reason) {
        if (isRecording) {
            Person author = source == Source.CLERK || kind == Kind.ENDED ? author() : Person.NOBODY;
            history.add(new HistoryLine(seq, nowMs(), lot, kind, source, bidder, author, cents, count, false, reason));
        }
    }

    private Source sourceOf(boolean byClerk) {
        return isRelayed ? Source.PHONE : byClerk ? Source.CLERK : Source.CLIENT;
    }

    /** Somebody who has left keeps the name that the history has. */
    private Person person(Uid id) {
        Participant known = bidders.of(id);
        return known != null ? Person.of(known) : id.isNobody() ? Person.NOBODY : new Person(id, id.shortForm(), 0);
    }

    /** The name in the command comes first, because programs with different names may share one client ID. */
    private Person author() {
        Person joined = person(sender);
        boolean isSigned = !sender.isNobody()
                && !senderName.isBlank()
                && Participant.checkName(senderName).isEmpty();
        return isSigned ? new Person(sender, senderName, joined.paddle()) : joined;
    }
}

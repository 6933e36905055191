package org.gavel.protocol.auction;

import java.util.List;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * A command to a sale of many lots, other than join and leave. All commands except bids of any {@link BidKind} and
 * {@link #clerk} require a clerk.
 *
 * @param type the word of a {@link SaleAction}
 * @param lot the lot's number, or empty for the current lot
 * @param paddle the paddle that bids or is given a name; 0 for the sender's own
 * @param amountCents the amount of a bid of any kind, or the price that an {@code accept} expects; otherwise 0
 * @param text the name for a paddle, the reason for an undo or a withdrawal, a bid's note, the ID of a new clerk, or
 *     the sale's new title or currency; may be empty
 * @param lots the lots of a {@code lots} command, or those that {@link #edit} and {@link #remove} name; otherwise empty
 * @param byMs how much later (or, if negative, earlier) {@code move-end} makes a lot end; otherwise 0
 * @param count how many a {@code buy-now} buys of a lot with a fixed price; otherwise 1
 * @param atMs the closing time that {@code closes} sets, in ms since 1970; otherwise 0
 * @param sentAtMs the sender's clock in ms since 1970, which the client adds to {@code begin} and {@code closes}
 * @param namedCurrency the currency that stood beside the amount or the lots' prices, or an empty string
 * @param isBelowAsking see {@link #belowAsking}
 */
public record SaleWord(
        String type,
        String lot,
        int paddle,
        long amountCents,
        String text,
        List<SaleLot> lots,
        long byMs,
        int count,
        long atMs,
        long sentAtMs,
        String namedCurrency,
        boolean isBelowAsking) {
    /** The maximum number of lots in a sale. A long evening sells about 800. */
    public static final int LOTS_MAX = 1_000;
    /**
     * The maximum size of all lots together, in bytes of JSON. It keeps a message that carries them below the message
     * limit.
     */
    public static final int LOTS_BYTES_MAX = 1_200_000;
    /** The maximum size of a command that carries all lots. */
    public static final int LIST_BYTES_MAX = LOTS_BYTES_MAX + 1_000;
    /** A paddle has at most four digits. */
    public static final int PADDLE_MAX = 9_999;

    /** Bidders who join with a client get paddles from this number on. Lower numbers are handed out in the room. */
    public static final int FIRST_OWN_PADDLE = 501;

    /** The maximum length of a reason. */
    public static final int TEXT_CHARS_MAX = 200;

    /** The field that marks a bid as {@link #belowAsking}, in log entries and in histories. */
    public static final String BELOW_ASKING_FIELD = "belowAsking";

    public SaleWord {
        lots = List.copyOf(lots);
    }

    private static SaleWord command(
            SaleAction action, String lot, int paddle, long amountCents, String text, List<SaleLot> lots) {
        return new SaleWord(action.word(), lot, paddle, amountCents, text, lots, 0, 1, 0, 0, "", false);
    }

    /** Creates a command that needs no more than a lot and a text, either of which may be empty. */
    public static SaleWord of(SaleAction action, String lot, String text) {
        return SaleWord.command(action, lot, 0, 0, text, List.of());
    }

    /** Adds these lots to the sale. A lot whose number already exists is corrected instead. */
    public static SaleWord lots(List<SaleLot> lots) {
        return SaleWord.command(SaleAction.LOTS, "", 0, 0, "", lots);
    }

    /**
     * Adds or changes one lot, unless somebody else has done so since the sender looked. Unlike {@link #lots}, it is
     * rejected if only a part of the change is possible. Its outcome has the type {@code lots}.
     *
     * @param seen the lot as the sender knows it, or null if it is new
     */
    public static SaleWord edit(SaleLot wanted, SaleLot seen) {
        return SaleWord.command(SaleAction.EDIT, "", 0, 0, "", seen == null ? List.of(wanted) : List.of(wanted, seen));
    }

    /**
     * Deletes a lot from a sale that has not begun, unless somebody else has changed it since the sender looked. Its
     * outcome has the type {@code lots}.
     */
    public static SaleWord remove(SaleLot seen) {
        return SaleWord.command(SaleAction.REMOVE, seen.number(), 0, 0, "", List.of(seen));
    }

    /**
     * Ends an auction of one item now, as if its time were up. Only its seller may, or anybody if the house sells it.
     */
    public static SaleWord endEarly() {
        return new SaleWord(EntryKind.END_EARLY.word(), "", 0, 0, "", List.of(), 0, 1, 0, 0, "", false);
    }

    /** Opens the first lot, or all lots of a silent sale. */
    public static SaleWord begin() {
        return of(SaleAction.BEGIN, "", "");
    }

    /** Opens the given lot, or the next waiting lot if the number is empty. */
    public static SaleWord next(String lot) {
        return of(SaleAction.NEXT, lot, "");
    }

    /** Announces "going once", or "going twice" when it is repeated. */
    public static SaleWord call() {
        return of(SaleAction.CALL, "", "");
    }

    public static SaleWord sold(String lot) {
        return of(SaleAction.SOLD, lot, "");
    }

    /**
     * Sells an open or passed lot to its high bidder at once, even below the reserve. It works in every kind of sale,
     * and its outcome has the type {@code sold}. If that bidder's maximum is below the reserve, it is the price.
     */
    public static SaleWord accept(String lot) {
        return accept(lot, 0);
    }

    /** Accepts a lot only if it sells at this price, which the clerk was shown; 0 allows any price. */
    public static SaleWord accept(String lot, long priceCents) {
        return SaleWord.command(SaleAction.ACCEPT, lot, 0, priceCents, "", List.of());
    }

    /** Puts a sold or passed lot up again, without its bids. It waits for its turn, or opens in a silent sale. */
    public static SaleWord reoffer(String lot, String reason) {
        return of(SaleAction.REOFFER, lot, reason);
    }

    /** Removes all bids and maxima of a paddle from the lots that are not sold, and works their prices out again. */
    public static SaleWord removeBids(int paddle, String reason) {
        return SaleWord.command(SaleAction.REMOVE_BIDS, "", paddle, 0, reason, List.of());
    }

    /** Brings a withdrawn lot back. It keeps its bids if it is the current lot or belongs to a silent sale. */
    public static SaleWord restore(String lot) {
        return of(SaleAction.RESTORE, lot, "");
    }

    /**
     * Moves the end of a lot in a timed or silent sale. An earlier end still leaves bidders up to 30 seconds.
     *
     * @param lot the lot's number, or empty for all open lots
     * @param byMs positive for a later end, negative for an earlier one
     */
    public static SaleWord moveEnd(String lot, long byMs) {
        return new SaleWord(SaleAction.MOVE_END.word(), lot, 0, 0, "", List.of(), byMs, 1, 0, 0, "", false);
    }

    /**
     * Sets or moves the time at which a silent sale's first lot closes; the others follow at the sale's intervals. The
     * sender's clock turns it into a countdown, now or when the sale begins, which a break or an outage holds up.
     *
     * @param atMs in ms since 1970
     */
    public static SaleWord closes(long atMs) {
        return new SaleWord(SaleAction.CLOSES.word(), "", 0, 0, "", List.of(), 0, 1, atMs, 0, "", false);
    }

    /** Changes the sale's title, which is possible until its first bid or purchase. */
    public static SaleWord title(String title) {
        return of(SaleAction.TITLE, "", title);
    }

    /** Changes the sale's currency, which is possible until its first bid or purchase. No amount is converted. */
    public static SaleWord currency(String currency) {
        return of(SaleAction.CURRENCY, "", currency);
    }

    /**
     * Makes somebody else a clerk, even if the desk is closed or that person is not an operator.
     *
     * @param bidderId the ID of a client that has joined the sale (16 hex digits)
     */
    public static SaleWord admit(String bidderId) {
        return of(SaleAction.ADMIT, "", bidderId);
    }

    /** Makes the organiser the only clerk. Others need {@link #admit} from then on. Only the organiser may send it. */
    public static SaleWord closeDesk() {
        return of(SaleAction.CLOSE_DESK, "", "");
    }

    /** Allows {@link #clerk} again. Only the organiser may send it. */
    public static SaleWord openDesk() {
        return of(SaleAction.OPEN_DESK, "", "");
    }

    public static SaleWord passed(String lot) {
        return of(SaleAction.PASSED, lot, "");
    }

    /** Reopens a lot that was just sold or passed. On an open lot, it undoes the last bid, maximum or purchase. */
    public static SaleWord undo(String lot, String reason) {
        return of(SaleAction.UNDO, lot, reason);
    }

    /** Takes back the last unit that a paddle holds of a lot with a fixed price, even if the lot has closed. */
    public static SaleWord undoPurchase(String lot, int paddle) {
        return undoOf(lot, paddle, "");
    }

    /** Takes back a paddle's last bid or maximum on a lot that is not sold, or its last unit at a fixed price. */
    public static SaleWord undoOf(String lot, int paddle, String reason) {
        return SaleWord.command(SaleAction.UNDO, lot, paddle, 0, reason, List.of());
    }

    public static SaleWord withdraw(String lot, String reason) {
        return of(SaleAction.WITHDRAW, lot, reason);
    }

    /**
     * Ends the time of a lot in a timed or silent sale, so that it is sold or passed as it stands. Neither a pause nor
     * a failover gives it more time.
     *
     * @param lot the lot's number, or empty for all open lots
     */
    public static SaleWord closeLots(String lot) {
        return of(SaleAction.CLOSE_LOTS, lot, "");
    }

    public static SaleWord pause() {
        return of(SaleAction.PAUSE, "", "");
    }

    public static SaleWord resume() {
        return of(SaleAction.RESUME, "", "");
    }

    /** Assigns a paddle to a bidder in the room, or renames the paddle's holder. */
    public static SaleWord paddle(int paddle, String name) {
        return SaleWord.command(SaleAction.PADDLE, "", paddle, 0, name, List.of());
    }

    /** Makes the sender a clerk. All participants see this command. */
    public static SaleWord clerk() {
        return of(SaleAction.CLERK, "", "");
    }

    public static SaleWord end() {
        return of(SaleAction.END, "", "");
    }

    /**
     * Creates a bid.
     *
     * @param paddle the paddle for which a clerk bids, or 0 to bid for oneself
     */
    public static SaleWord bid(String lot, long amountCents, int paddle) {
        return bid(BidKind.BID, lot, amountCents, paddle);
    }

    /** Creates a bid of any kind. */
    public static SaleWord bid(BidKind kind, String lot, long amountCents, int paddle) {
        return new SaleWord(kind.type(), lot, paddle, amountCents, "", List.of(), 0, 1, 0, 0, "", false);
    }

    /**
     * Sets, raises or lowers the amount up to which the sale bids for a bidder. A live sale rejects it.
     *
     * @param lot the lot's number; empty in an auction of one item
     * @param paddle the paddle for which a clerk enters the maximum, or 0 for one's own
     */
    public static SaleWord maximum(String lot, long maximumCents, int paddle) {
        return bid(BidKind.MAXIMUM, lot, maximumCents, paddle);
    }

    /**
     * Buys a lot at once, or one of a lot with a fixed price. A live sale allows only the latter.
     *
     * @param lot the lot's number; empty in an auction of one item
     * @param priceCents the buy-now price that the buyer saw; the command is rejected if the price is another
     * @param paddle the paddle for which a clerk buys, or 0 to buy for oneself
     */
    public static SaleWord buyNow(String lot, long priceCents, int paddle) {
        return bid(BidKind.BUY_NOW, lot, priceCents, paddle);
    }

    /** Returns what this command asks for. */
    public SaleAction action() {
        return SaleAction.of(type);
    }

    /** Returns the kind of this bid, or null if the command is not a bid. */
    public BidKind bidKind() {
        return BidKind.ofType(type);
    }

    /** Returns this bid with a short note, which is kept in its log entry. Null or an empty string means no note. */
    public SaleWord withNote(String note) {
        return new SaleWord(
                type,
                lot,
                paddle,
                amountCents,
                note == null ? "" : note,
                lots,
                byMs,
                count,
                atMs,
                sentAtMs,
                namedCurrency,
                isBelowAsking);
    }

    /**
     * Returns this command with the currency in which its amount or its lots' prices were given. The auctioneer rejects
     * it unless that is a spelling of the auction's currency.
     */
    public SaleWord in(String currency) {
        return new SaleWord(
                type, lot, paddle, amountCents, text, lots, byMs, count, atMs, sentAtMs, currency, isBelowAsking);
    }

    /** Returns this command for another lot. */
    public SaleWord withLot(String number) {
        return new SaleWord(
                type,
                number,
                paddle,
                amountCents,
                text,
                lots,
                byMs,
                count,
                atMs,
                sentAtMs,
                namedCurrency,
                isBelowAsking);
    }

    /** Returns this {@link #buyNow} for several of a lot with a fixed price. It buys all of them or none. */
    public SaleWord times(int otherCount) {
        return new SaleWord(
                type,
                lot,
                paddle,
                amountCents,
                text,
                lots,
                byMs,
                otherCount,
                atMs,
                sentAtMs,
                namedCurrency,
                isBelowAsking);
    }

    /**
     * Returns this bid as one that a clerk has confirmed although it is below the asking price. It then only has to be
     * above the high bid, or above zero if there is none. A sale rejects the mark unless it is live, and the command is
     * a plain bid for a paddle.
     */
    public SaleWord belowAsking() {
        return new SaleWord(
                type, lot, paddle, amountCents, text, lots, byMs, count, atMs, sentAtMs, namedCurrency, true);
    }

    /** Returns this command with the sender's clock, if it is one that needs it. */
    public SaleWord sentAt(long wallClockMs) {
        boolean needsClock = action() == SaleAction.BEGIN || action() == SaleAction.CLOSES;
        return needsClock
                ? new SaleWord(
                        type,
                        lot,
                        paddle,
                        amountCents,
                        text,
                        lots,
                        byMs,
                        count,
                        atMs,
                        wallClockMs,
                        namedCurrency,
                        isBelowAsking)
                : this;
    }

    /** Returns true for every command except a bid for oneself. */
    public boolean isClerks() {
        return bidKind() == null || paddle != 0;
    }

    /** Returns the command as the body of a log entry. */
    public byte[] toBytes() {
        return toBytesSignedBy("");
    }

    /** Returns the command with its sender's name if it is a clerk's, because a clerk need not have joined. */
    public byte[] toBytesSignedBy(String sender) {
        return NamedCurrency.add(namedCurrency, body(sender));
    }

    private byte[] body(String sender) {
        String name = isClerks() && sender != null && !sender.isBlank() ? Participant.shortened(sender) : null;
        if (bidKind() != null) { // The fields are written in the form that the fast parser accepts.
            FlatJsonWriter bid =
                    new FlatJsonWriter().field("type", type).field("lot", lot).field("amountCents", amountCents);
            bid = paddle == 0 ? bid : bid.field("paddle", paddle);
            bid = name == null ? bid : bid.field("name", name);
            bid = count == 1 ? bid : bid.field(BidDetails.COUNT_FIELD, count);
            bid = isBelowAsking ? bid.field(BELOW_ASKING_FIELD, true) : bid;
            return (text.isEmpty() ? bid : bid.field("note", text)).bytes();
        }
        return JsonFields.bytes(Json.object(
                "type",
                type,
                "lot",
                lot.isEmpty() ? null : lot,
                "name",
                name,
                "paddle",
                paddle == 0 ? null : paddle,
                "amountCents",
                amountCents == 0 ? null : amountCents,
                "text",
                text.isEmpty() ? null : text,
                "byMs",
                byMs == 0 ? null : byMs,
                "atMs",
                atMs == 0 ? null : atMs,
                "sentAtMs",
                sentAtMs == 0 ? null : sentAtMs,
                "lots",
                lots.isEmpty() ? null : Json.array(lots, SaleLot::toJson)));
    }

    /** Reads a command and ignores unknown fields. */
    static SaleWord parse(String type, JsonFields in) throws MalformedException {
        return new SaleWord(
                type,
                in.textOr("lot", SaleLot.NUMBER_CHARS_MAX, ""),
                (int) Math.max(-1, Math.min(in.numberOr("paddle", 0L), PADDLE_MAX + 1)),
                in.numberOr("amountCents", 0L),
                in.textOr("text", TEXT_CHARS_MAX, ""),
                in.list("lots", LOTS_MAX, SaleLot::fromJson),
                in.numberOr("byMs", 0L),
                countIn(in),
                Math.max(0, in.numberOr("atMs", 0L)),
                Math.max(0, in.numberOr("sentAtMs", 0L)),
                "",
                in.flagOr(BELOW_ASKING_FIELD, false));
    }

    /** Reads a count. One that is out of range stays so. */
    static int countIn(JsonFields in) throws MalformedException {
        return (int) Math.max(0, Math.min(in.numberOr(BidDetails.COUNT_FIELD, 1L), Integer.MAX_VALUE));
    }
}

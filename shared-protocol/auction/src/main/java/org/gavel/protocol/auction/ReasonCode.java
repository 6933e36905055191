package org.gavel.protocol.auction;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reasons that an auction gives for an outcome, each with its stable code and its sentence.
 *
 * <p>A code and the order of its arguments are replicated and stored, so they must never change. A sentence is neither
 * replicated nor stored and can be reworded freely. In a sentence, {@code {0}} stands for the first argument,
 * {@code {0:money}} formats it as an amount in cents, and {@code {0:lots}} formats it as a number of lots.
 */
public enum ReasonCode {
    // Commands
    MALFORMED_COMMAND("malformed-command", "the command is not valid, so nothing was changed"),
    UNKNOWN_COMMAND("unknown-command", "unknown command; an auction accepts join, leave and bid"),
    CLIENTS_ONLY("clients-only", "only a client can send '{0}'"),
    AUCTIONEER_ONLY("auctioneer-only", "only the auctioneer can send '{0}'"),

    // The phase of an auction
    NOT_OPEN_YET("not-open-yet", "the auction has not opened yet; try again in a moment"),
    ALREADY_OPEN("already-open", "the auction has already been opened"),
    ALREADY_CLOSED("already-closed", "the auction is already closed"),
    CLOSED("closed", "the auction is closed; it ended at {0:money} and takes no more bids"),
    CLOSED_UNSOLD(
            "closed-unsold", "the auction is closed; it ended at {0:money} without a sale and takes no more bids"),
    TIME_OVER("time-over", "the auction's time is over; it ended at {0} ms, and this command arrived at {1} ms"),
    CLOSE_TOO_EARLY("close-too-early", "the auction ends at {1} ms and cannot close at {0} ms"),
    NOTHING_TO_EXTEND("nothing-to-extend", "no lot needs more time"),

    // Participants
    TOO_MANY_PARTICIPANTS(
            "too-many-participants",
            "this auction already has the maximum of {0} participants; try again when someone has left"),
    NAME_TOO_LONG("name-too-long", "a name has at most {0} characters, this one has {1}; choose a shorter one"),
    NAME_NOT_PRINTABLE("name-not-printable", "a name cannot contain control characters; choose a plain one"),
    NOT_A_PARTICIPANT("not-a-participant", "you have not joined this auction, so you cannot leave it"),

    // Bids
    OWN_ITEM("own-item", "you can't bid on your own item"),
    SELLER_ONLY("seller-only", "only the seller can end this auction early"),
    AMOUNT_NOT_POSITIVE("amount-not-positive", "an amount must be positive; bid at least {0:money}"),
    AMOUNT_TOO_LARGE(
            "amount-too-large", "an amount is at most {0:money} (9 quadrillion cents); bid at least {1:money}"),
    NO_HIGHER_BID(
            "no-higher-bid",
            "{0:money} does not beat {1:money}; no higher bid is possible, because an amount is at most {2:money}"),
    BELOW_START_PRICE("below-start-price", "{0:money} is below the start price; bid at least {1:money}"),
    BID_TOO_LOW(
            "bid-too-low",
            "{0:money} is not enough: the price is {1:money} and the increment is {2:money}; "
                    + "bid at least {3:money}"),
    NOT_ABOVE_HIGH_BID(
            "not-above-high-bid", "{0:money} does not beat the high bid of {1:money}; enter a higher amount"),
    BELOW_ASKING_NOT_ALLOWED(
            "below-asking-not-allowed",
            "only a clerk's bid for a paddle in a live sale can be below the asking price; place an ordinary bid"),

    // Maxima and buy now. No reason mentions a maximum, because all participants receive it.
    PLAIN_BIDS_ONLY("plain-bids-only", "a live sale has no maximum bids and no buy now; place an ordinary bid"),
    MAXIMUM_TOO_LOW("maximum-too-low", "this maximum is not enough; it must be at least {0:money}"),
    MAXIMUM_BELOW_PRICE(
            "maximum-below-price", "a maximum can be lowered only as far as the current price of {0:money}"),
    NO_BUY_NOW("no-buy-now", "there is no buy-now price; bid at least {0:money}"),
    BUY_NOW_OVER("buy-now-over", "the buy-now offer has ended, because bidding has begun; bid at least {0:money}"),
    BUY_NOW_DIFFERS("buy-now-differs", "the buy-now price is {1:money}, not {0:money}; nothing was bought"),
    BOUGHT("bought", "the item has just been bought at its buy-now price of {0:money}"),

    // Lots with a fixed price
    FIXED_PRICE_ONLY("fixed-price-only", "lot {0} takes no bids; buy it at its fixed price of {1:money}"),
    FIXED_PRICE_DIFFERS("fixed-price-differs", "the price is {1:money} each, not {0:money}; nothing was bought"),
    SOLD_OUT("sold-out", "lot {0} is sold out"),
    TOO_FEW_LEFT("too-few-left", "lot {0} has only {1} left; nothing was bought"),
    INVALID_COUNT("invalid-count", "buy 1 to {0} at a time"),
    ONLY_ONE("only-one", "lot {0} has no fixed price, so it can be bought only once"),
    TOO_MANY_PURCHASES("too-many-purchases", "a sale holds at most {0} purchases; offer the lot in another sale"),
    QUANTITY_BELOW_SOLD(
            "quantity-below-sold", "lot {0} has sold {1}, so it needs a fixed price and a quantity of at least {1}"),
    LOT_HAS_PURCHASES(
            "lot-has-purchases", "lot {0} has sold {1}; enter 'sold' to close it, or undo its purchases first"),
    NO_PURCHASE_TO_UNDO("no-purchase-to-undo", "paddle {1} has no purchase of lot {0} that can be undone"),

    // Bids in a sale of many lots
    SAME_BILL_WINNING("same-bill-winning", "paddle {0} is on the same bill and is already winning"),
    SAME_BILL_LEADS("same-bill-leads", "paddle {0} is on the same bill, so it was not outbid"),
    LOT_REQUIRED("lot-required", "this sale has many lots; name one, such as {0}/{1}"),
    UNKNOWN_LOT("unknown-lot", "there is no lot '{0}' in this sale"),
    LOT_NOT_OPEN_YET("lot-not-open-yet", "lot {0} is not open yet"),
    LOT_OVER("lot-over", "lot {0} is {1}"),
    LOT_TIME_OVER("lot-time-over", "bidding on lot {0} has ended"),
    SALE_PAUSED("sale-paused", "the sale is paused; bid again when it resumes"),
    OWN_LOT(
            "own-lot",
            "this bidder is listed as the seller of lot {0}, and so cannot bid on it; "
                    + "if that is someone else, a clerk can change the lot's seller"),
    PADDLE_BID_NEEDS_CLERK(
            "paddle-bid-needs-clerk", "only a clerk can bid for a paddle; leave the paddle out to bid for yourself"),
    INVALID_PADDLE("invalid-paddle", "a paddle has a number from 1 to {0}"),

    // Bids that a web node relays for a guest
    BID_REPEATED("bid-repeated", "this bid has already been answered"),
    KEY_REUSED("key-reused", "this key has already been used for another bid; use a new key for each bid"),
    GUEST_BLOCKED("guest-blocked", "a clerk has blocked bids from your phone; please go to the desk"),
    UNKNOWN_GUEST("unknown-guest", "the auctioneer does not know this guest yet; try again in a moment"),

    // Commands of a clerk
    CLERKS_ONLY("clerks-only", "only a clerk can use '{0}'; enter 'desk' to become one, which everyone will see"),
    UNKNOWN_SALE_COMMAND("unknown-sale-command", "unknown command; 'help' lists the commands of a sale"),
    TOO_MANY_CLERKS("too-many-clerks", "this sale already has the maximum of {0} clerks"),
    DESK_CLOSED("desk-closed", "the organiser has closed the desk; join the sale, and ask a clerk to admit you"),
    ORGANISER_ONLY("organiser-only", "only the organiser, who started the sale, can close or open its desk"),
    CANNOT_ADMIT("cannot-admit", "a new clerk must first join the sale from their own terminal or app"),
    NO_BID_TO_ACCEPT("no-bid-to-accept", "lot {0} has no bid that could be accepted"),
    ACCEPT_PRICE_CHANGED(
            "accept-price-changed", "the price of lot {0} has just changed, so it was not sold; enter 'accept' again"),
    CANNOT_REOFFER("cannot-reoffer", "lot {0} is {1}; only a sold or passed lot can be put up again"),
    NOT_WITHDRAWN("not-withdrawn", "lot {0} is {1}; only a withdrawn lot can be restored"),
    INVALID_MOVE("invalid-move", "an end must move by more than nothing and by at most 30 days"),
    EMPTY_LIST("empty-list", "the list has no lots"),
    TOO_MANY_LOTS(
            "too-many-lots", "a sale has at most {0} lots, and this one would have {1}; split it into several sales"),
    LIST_TOO_LARGE(
            "list-too-large", "the list is too large ({0} kB, and the limit is {1} kB); shorten the descriptions"),
    LOT_CHANGED("lot-changed", "somebody else has just changed lot {0}; check it, and try again"),
    LOT_PRICES_FIXED("lot-prices-fixed", "lot {0} has a bid, so its prices cannot change; leave them as they are"),
    ALREADY_BEGUN("already-begun", "the sale has already begun"),
    NOT_BEGUN("not-begun", "the sale has not begun; enter 'begin'"),
    NO_LOTS("no-lots", "the sale has no lots yet; load a list of lots first"),
    NO_LOT_TO_BEGIN_WITH("no-lot-to-begin-with", "no lots are waiting; add more lots first"),
    NO_LOT_LEFT("no-lot-left", "no lots are left; enter 'end'"),
    ALL_LOTS_OPEN("all-lots-open", "all lots of a silent sale are open at once"),
    LOT_STILL_OPEN("lot-still-open", "lot {0} is open; enter 'sold' or 'passed' first"),
    LOT_STILL_RUNNING("lot-still-running", "lot {0} is open; wait for its end, or enter 'close {0}' or 'close all'"),
    LOT_NOT_OPEN("lot-not-open", "lot {0} is not open"),
    NO_CURRENT_LOT("no-current-lot", "no lot is open; enter 'next'"),
    NO_OPEN_LOT("no-open-lot", "no lot is open"),
    ENDS_BY_CLOCK(
            "ends-by-clock",
            "the lots of a {0} sale end by the clock; "
                    + "'close' ends a lot now, 'pause' stops the clock, and 'withdraw' removes a lot"),
    ENDS_BY_HAMMER("ends-by-hammer", "a lot of a live sale ends with 'sold' or 'passed'"),
    LOT_HAS_NO_BIDS("lot-has-no-bids", "nobody has bid for lot {0}; enter 'passed'"),
    LOT_BELOW_RESERVE(
            "lot-below-reserve",
            "the reserve of lot {0} has not been reached; wait for a higher bid, or enter 'passed'; "
                    + "'accept' sells it below the reserve"),
    NOTHING_TO_UNDO("nothing-to-undo", "there is nothing to undo yet"),
    NO_BIDS_TO_REMOVE("no-bids-to-remove", "paddle {0} has no bid on a lot that can still be sold"),
    NO_COMMAND_TO_UNDO(
            "no-command-to-undo",
            "the history of lot {0} has no bid or maximum of paddle {1} that can be undone; 'bids' shows the history"),
    PADDLE_SHARED("paddle-shared", "two bidders have paddle {0} in this sale; take the guest's bids back with undo"),
    UNDO_BEYOND_HISTORY(
            "undo-beyond-history",
            "the history of lot {0} goes no further back; remove that guest's bids, or close the lot and offer it again"),
    NO_LONGER_NEEDED("no-longer-needed", "no longer needed after other bids were taken back"),
    NO_LONGER_VALID("no-longer-valid", "would have been refused without the bids that were taken back"),
    WORKED_OUT_AGAIN("worked-out-again", "worked out again after other bids were taken back"),
    NO_BID_TO_UNDO("no-bid-to-undo", "lot {0} has no bid that can be undone"),
    TOO_LATE_TO_UNDO(
            "too-late-to-undo",
            "lot {0} is {1}; "
                    + "only the last 'sold' or 'passed' of a live sale can be undone, and only until the next lot opens"),
    RESUME_FIRST("resume-first", "the sale is paused; enter 'resume' first"),
    ALREADY_PAUSED("already-paused", "the sale is already paused; enter 'resume' to continue"),
    NOT_PAUSED("not-paused", "the sale is not paused"),
    SILENT_SALES_ONLY("silent-sales-only", "only a silent sale has a closing time"),
    CLOSING_TIME_PASSED("closing-time-passed", "the closing time has passed; set a later one, as in: closes 21:30"),
    CLOSING_TIME_TOO_LATE("closing-time-too-late", "a sale must close within 30 days"),
    BIDDING_HAS_BEGUN(
            "bidding-has-begun",
            "the {0} can be changed only before the first bid; cancel the sale and start it again if it is wrong"),
    INVALID_TITLE("invalid-title", "a title is one line of 1 to {0} characters"),
    WRONG_CURRENCY("wrong-currency", "{0}"),
    INVALID_CURRENCY("invalid-currency", "the currency must be a symbol or a short code, such as EUR"),

    // Announcements and results
    GOING_ONCE("going-once", "going once"),
    GOING_TWICE("going-twice", "going twice"),
    NO_BIDS("no-bids", "nobody bid"),
    RESERVE_NOT_REACHED("reserve-not-reached", "the reserve was not reached"),
    LOTS_SOLD("lots-sold", "{0} of {1:lots} sold"),

    // Answers that the client library gives without asking a node
    AUCTION_OVER("auction-over", "the auction is over"),
    AUCTION_LEFT("auction-left", "you have left the auction"),
    BID_NOT_TAKEN("bid-not-taken", "the auction has ended, and this bid was not taken");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)(?::(money|lots))?}");
    private static final Pattern CENTS = Pattern.compile("\\d{1,18}");
    private static final Map<String, ReasonCode> BY_CODE =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(ReasonCode::code, value -> value));

    private final String code;
    private final String template;

    ReasonCode(String code, String template) {
        this.code = code;
        this.template = template;
    }

    /** Returns the value of the JSON field {@code reasonCode}. */
    public String code() {
        return code;
    }

    /** Returns a reason with this code. Each argument is a string or a whole number. */
    public Reason with(Object... arguments) {
        String[] texts = new String[arguments.length];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = arguments[i].toString();
        }
        return new Reason(code, List.of(texts), "");
    }

    public static Optional<ReasonCode> find(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }

    /** Fills in the sentence. The arguments come from the network, so a missing one is shown as a question mark. */
    String sentence(List<String> arguments, LongFunction<String> money) {
        return PLACEHOLDER.matcher(template).replaceAll(placeholder -> {
            int index = Integer.parseInt(placeholder.group(1));
            String argument = index < arguments.size() ? arguments.get(index) : "?";
            return Matcher.quoteReplacement(format(argument, placeholder.group(2), money));
        });
    }

    private static String format(String argument, String style, LongFunction<String> money) {
        if ("lots".equals(style)) {
            return argument + (argument.equals("1") ? " lot" : " lots");
        }
        boolean isAmount = "money".equals(style) && CENTS.matcher(argument).matches();
        return isAmount ? money.apply(Long.parseLong(argument)) : argument;
    }
}

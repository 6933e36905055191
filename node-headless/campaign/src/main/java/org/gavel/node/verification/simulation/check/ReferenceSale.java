package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;

/**
 * The reference model of a multi-lot sale: an independent implementation of what each committed command must do. It
 * keeps a digest of the state after every entry, so that any node's or client's state can be compared with it.
 */
final class ReferenceSale {
    private static final long LEFT_MS_MIN = 30_000;

    /** Whether a command is accepted, and the lot it applies to. */
    record Ruling(boolean accepted, LotModel lot) {}

    private static final Ruling REFUSED = new Ruling(false, null);
    private static final Ruling DONE = new Ruling(true, null);

    private final ReferenceHistory history;
    private final SaleWay way;
    private final long eachMs;
    private final long staggerMs;
    private final long softCloseMs;
    private final JsonArray steps;
    private final Uid organiser;
    private final long lastsUntilMs;
    private final long liveEndMs;
    private final Set<Uid> clerks = new HashSet<>();
    private final SaleParticipants participants = new SaleParticipants();
    private final Map<Long, String> digests = new HashMap<>();
    private final List<LotModel> lots = new ArrayList<>();
    private final Map<Long, Long> bills = new HashMap<>();
    private LotModel front;
    private LotModel endedByClock;
    private boolean begun;
    private boolean over;
    private boolean deskClosed;
    private long pausedAtMs = -1;
    private long closesAtMs;
    private String title;
    private String currency;

    /** The accepted bids and purchased units, less those that were undone. */
    private long offers;

    /** @param open the command that opened the sale at auction time {@code timeMs} */
    ReferenceSale(JsonObject open, long timeMs, ReferenceHistory history) {
        this.history = history;
        JsonObject terms = open.getAsJsonObject("item").getAsJsonObject("sale");
        way = Worded.of(SaleWay.class, terms.get("way").getAsString());
        eachMs = terms.get("eachMs").getAsLong();
        staggerMs = terms.get("staggerMs").getAsLong();
        softCloseMs = terms.get("softCloseMs").getAsLong();
        steps = terms.getAsJsonArray("steps");
        title = text(open.getAsJsonObject("item"), "title");
        currency = text(terms, "currency");
        organiser = Uid.parseHex(open.get("seller").getAsString());
        lastsUntilMs = timeMs + open.get("durationMs").getAsLong();
        liveEndMs = Math.max(AuctionTerms.DURATION_MS_MAX, lastsUntilMs - timeMs);
    }

    boolean isOver() {
        return over;
    }

    List<LotModel> lots() {
        return List.copyOf(lots);
    }

    long eachMs() {
        return eachMs;
    }

    /** Returns the lot that the last entry ended because its own time was up, or null. */
    LotModel endedByClock() {
        return endedByClock;
    }

    long soldCents() {
        return lots.stream().mapToLong(LotModel::soldCents).sum();
    }

    /** Returns the digest of the state after an entry, or null if it is not known. */
    String digestAt(long index) {
        return digests.get(index);
    }

    String digest() {
        return SaleDigest.heading(title, currency)
                + SaleDigest.sale(
                        SalePhase.of(over, begun, pausedAtMs >= 0),
                        front == null ? "" : front.number(),
                        lots.stream()
                                .map(lot -> lot.digest(isClocked(), participants.nameOf(lot.leader())))
                                .toList(),
                        participants.digests());
    }

    /** Records the state after an entry. Every entry has an index, whatever its kind. */
    void passed(long index) {
        digests.put(index, digest());
    }

    private boolean isClocked() {
        return way != SaleWay.LIVE;
    }

    Ruling apply(Uid by, long nowMs, JsonObject command) {
        String type = command.get("type").getAsString();
        EntryKind kind = EntryKind.of(type);
        endedByClock = null;
        if (by.isNobody()) {
            return over ? REFUSED : auctioneer(kind, command, nowMs);
        }
        if (kind == EntryKind.LEAVE) {
            return participants.leave(by) ? DONE : REFUSED;
        }
        if (over || nowMs >= lastsUntilMs) {
            return REFUSED;
        }
        if (kind == EntryKind.JOIN) {
            participants.join(by, text(command, "name"), (int) number(command, "paddle"));
            return DONE;
        }
        boolean anybodyMay = BidKind.ofType(type) != null || SaleAction.of(type) == SaleAction.CLERK;
        return anybodyMay || isClerk(by) ? perform(SaleAction.of(type), by, command, nowMs) : REFUSED;
    }

    private Ruling auctioneer(EntryKind kind, JsonObject command, long nowMs) {
        if (kind == EntryKind.END_MAXIMUMS) {
            lots.forEach(lot -> lot.endMaximums(Uid.parseHex(text(command, "bidder"))));
            return DONE;
        }
        if (kind == EntryKind.AMEND) {
            return amend(command);
        }
        if (kind == EntryKind.GO_ON) {
            return resumeAfterOutage(nowMs);
        }
        return kind == EntryKind.CLOSE ? clock(nowMs) : REFUSED;
    }

    private Ruling amend(JsonObject command) {
        lots.forEach(lot -> lot.correctPurchases(new JsonArray()));
        for (JsonElement one : command.getAsJsonArray("lots")) {
            LotModel lot = lot(text(one.getAsJsonObject(), "lot"));
            if (lot != null && lot.isFixed()) {
                lot.correctPurchases(one.getAsJsonObject().getAsJsonArray("holders"));
            }
        }
        bills.clear();
        for (JsonElement one : command.has("bills") ? command.getAsJsonArray("bills") : new JsonArray()) {
            bills.put(number(one.getAsJsonObject(), "paddle"), number(one.getAsJsonObject(), "bill"));
        }
        return DONE;
    }

    /** Returns a test for the other bidders on a paddle's bill, which later merges do not change. */
    private Predicate<Uid> partnersOf(long paddle) {
        Map<Long, Long> now = Map.copyOf(bills);
        return other -> participants.paddleOf(other) != paddle
                && now.containsKey(paddle)
                && now.get(paddle).equals(now.get((long) participants.paddleOf(other)));
    }

    private Ruling volunteer(Uid who) {
        if (deskClosed && !isClerk(who)) {
            return REFUSED;
        }
        clerks.add(who);
        return DONE;
    }

    private static String text(JsonObject command, String name) {
        return command.has(name) ? command.get(name).getAsString() : "";
    }

    private static long number(JsonObject command, String name) {
        return command.has(name) ? command.get(name).getAsLong() : 0;
    }

    private Ruling desk(boolean close) {
        deskClosed = close;
        clerks.removeIf(clerk -> close);
        return DONE;
    }

    private Ruling admit(Uid who) {
        if (!participants.hasClient(who)) {
            return REFUSED;
        }
        clerks.add(who);
        return DONE;
    }

    private boolean isClerk(Uid who) {
        return who.equals(organiser) || clerks.contains(who);
    }

    // ---------------------------------------------------------------- bids

    private Ruling bid(Uid by, JsonObject command, long nowMs) {
        int paddle = command.has("paddle") ? command.get("paddle").getAsInt() : 0;
        LotModel lot = text(command, "lot").isEmpty() ? paddle > 0 ? front : null : lot(text(command, "lot"));
        BidKind kind = BidKind.ofType(text(command, "type"));
        if (lot == null || paddle != 0 && !isClerk(by)) {
            return new Ruling(false, paddle != 0 && !isClerk(by) ? null : lot);
        }
        Uid bidder = paddle == 0 ? by : participants.paddleHolder(paddle);
        boolean guest = command.has("guestPaddle");
        int ownPaddle = guest ? (int) number(command, "guestPaddle") : paddle;
        boolean sells = !lot.seller().isEmpty() && participants.isCalled(lot.seller(), bidder, ownPaddle);
        boolean inTime = lot.is(LotPhase.OPEN) && pausedAtMs < 0 && nowMs < lot.endsAtMs();
        long bidsBefore = lot.bids();
        long cents = number(command, "amountCents");
        long count = command.has("count") ? number(command, "count") : 1;
        boolean isBelowAsking = command.has("belowAsking");
        boolean taken = inTime
                && (!isBelowAsking || kind == BidKind.BID && paddle != 0 && !isClocked())
                && !sells
                && (lot.isFixed()
                        ? kind == BidKind.BUY_NOW && hasRoomFor(count) && lot.sell(bidder, count, cents)
                        : count == 1
                                && (isClocked() || kind == BidKind.BID)
                                && lot.bid(
                                        kind,
                                        bidder,
                                        cents,
                                        isBelowAsking,
                                        partnersOf(participants.paddleOf(bidder, ownPaddle))));
        if (!taken) {
            history.onRefused(lot.number(), kind, bidder, cents);
            return new Ruling(false, lot);
        }
        if (guest) {
            participants.admit(bidder, text(command, "guestName"), ownPaddle);
        }
        if (lot.isFixed()) {
            offers += count;
            participants.bids(bidder, paddle);
            return new Ruling(true, lot);
        }
        if (lot.bids() > bidsBefore) {
            offers += lot.bids() - bidsBefore;
            participants.bids(bidder, paddle);
            lot.endsAtMs(isClocked() ? Math.max(lot.endsAtMs(), nowMs + softCloseMs) : lot.endsAtMs());
        }
        return kind == BidKind.BUY_NOW ? end(lot, true) : new Ruling(true, lot);
    }

    private boolean hasRoomFor(long count) {
        return lots.stream().mapToLong(LotModel::unitsBought).sum() + count <= Purchases.PER_SALE_MAX;
    }

    private long stepAbove(long priceCents) {
        long step = steps.isEmpty()
                ? 50
                : steps.get(0).getAsJsonObject().get("stepCents").getAsLong();
        for (JsonElement row : steps) {
            step = row.getAsJsonObject().get("fromCents").getAsLong() <= priceCents
                    ? row.getAsJsonObject().get("stepCents").getAsLong()
                    : step;
        }
        for (long power = 1; steps.isEmpty() && power * 10 <= priceCents; power *= 10) {
            for (long round : new long[] {1, 2, 5}) {
                step = round * power * 10 <= priceCents ? Math.max(step, round * power) : step;
            }
        }
        return step;
    }

    // ---------------------------------------------------------------- clerks

    private LotModel lot(String number) {
        String wanted = number.strip().toLowerCase(Locale.ROOT);
        return lots.stream()
                .filter(lot -> lot.number().strip().toLowerCase(Locale.ROOT).equals(wanted))
                .findFirst()
                .orElse(null);
    }

    private Ruling perform(SaleAction action, Uid by, JsonObject command, long nowMs) {
        LotModel target = text(command, "lot").isEmpty() ? front : lot(text(command, "lot"));
        boolean open = target != null && target.is(LotPhase.OPEN);
        return switch (action) {
            case BID, MAXIMUM, BUY_NOW -> bid(by, command, nowMs);
            case CLERK -> volunteer(by);
            case CLOSE_DESK, OPEN_DESK -> by.equals(organiser) ? desk(action == SaleAction.CLOSE_DESK) : REFUSED;
            case LOTS -> list(command.getAsJsonArray("lots"), nowMs);
            case EDIT -> edit(command.getAsJsonArray("lots"), nowMs);
            case REMOVE -> remove(lot(text(command, "lot")), command.getAsJsonArray("lots"));
            case BEGIN -> begin(closesAtMs - number(command, "sentAtMs"), nowMs);
            case NEXT -> next(text(command, "lot").isEmpty() ? waiting() : target, nowMs);
            case CALL -> front != null && front.is(LotPhase.OPEN) ? act(front, LotModel::call) : REFUSED;
            case SOLD -> open && !isClocked() && target.reachesReserve() ? end(target, true) : REFUSED;
            case PASSED -> open && !isClocked() && target.unitsSold() == 0 ? end(target, false) : REFUSED;
            case UNDO -> noted(Kind.UNDO, undo(target, (int) number(command, "paddle")));
            case WITHDRAW ->
                target == null || target.is(LotPhase.SOLD) || target.isClosing() && target.reachesReserve()
                        ? REFUSED
                        : act(target, lot -> lot.end(LotPhase.WITHDRAWN));
            case CLOSE_LOTS -> closeLots(text(command, "lot"), nowMs);
            case ACCEPT ->
                target != null && (open || target.is(LotPhase.PASSED))
                        ? accept(target, number(command, "amountCents"))
                        : REFUSED;
            case REOFFER -> noted(Kind.REOFFERED, reoffer(lot(text(command, "lot")), nowMs));
            case RESTORE -> noted(Kind.RESTORED, restore(lot(text(command, "lot")), nowMs));
            case MOVE_END -> moveEnd(text(command, "lot"), number(command, "byMs"), nowMs);
            case CLOSES -> closes(number(command, "atMs"), number(command, "sentAtMs"), nowMs);
            case TITLE -> describe(text(command, "text"), currency);
            case CURRENCY -> describe(title, text(command, "text"));
            case ADMIT -> admit(Uid.parseHex(text(command, "text")));
            case PAUSE -> pause(nowMs);
            case RESUME -> resume(nowMs);
            case PADDLE -> {
                int paddle = command.has("paddle") ? command.get("paddle").getAsInt() : 0;
                if (paddle > 0) {
                    participants.name(paddle, text(command, "text"));
                }
                yield paddle > 0 ? DONE : REFUSED;
            }
            case END -> {
                over = lots.stream().noneMatch(lot -> lot.is(LotPhase.OPEN));
                yield over ? DONE : REFUSED;
            }
            case REMOVE_BIDS -> removeBids((int) number(command, "paddle"));
            case UNKNOWN -> REFUSED;
        };
    }

    private static Ruling noted(Kind kind, Ruling ruling) {
        return ruling.accepted ? act(ruling.lot, lot -> lot.note(kind)) : ruling;
    }

    private Ruling removeBids(int paddle) {
        if (participants.isShared(paddle)) {
            return REFUSED;
        }
        boolean found = false;
        for (LotModel lot : lots) {
            offers -= lot.bids();
            boolean isSold = lot.is(LotPhase.SOLD) || lot.isClosing() && lot.reachesReserve();
            found |= !isSold && !lot.isFixed() && lot.removeBids(participants.paddleHolder(paddle));
            offers += lot.bids();
        }
        return found ? DONE : REFUSED;
    }

    boolean hasLot(String number) {
        return lot(number) != null;
    }

    private static Ruling act(LotModel lot, Consumer<LotModel> change) {
        change.accept(lot);
        return new Ruling(true, lot);
    }

    /** Applies a change that may place or undo bids. */
    private Ruling counted(LotModel lot, Consumer<LotModel> change) {
        long before = lot.bids();
        change.accept(lot);
        offers += lot.bids() - before;
        return new Ruling(true, lot);
    }

    private Ruling accept(LotModel lot, long expectedCents) {
        long before = lot.bids();
        if (before == 0 || !lot.accept(expectedCents)) {
            return REFUSED;
        }
        offers += lot.bids() - before;
        return end(lot, true);
    }

    private Ruling describe(String newTitle, String newCurrency) {
        if (offers > 0 || newTitle.isBlank() || !SaleTerms.isCurrency(newCurrency)) {
            return REFUSED;
        }
        title = newTitle;
        currency = newCurrency;
        return DONE;
    }

    private Ruling closes(long atMs, long sentAtMs, long nowMs) {
        List<LotModel> moving = running(nowMs);
        if (way != SaleWay.SILENT || !isCountdown(atMs - sentAtMs, nowMs) || begun && moving.isEmpty()) {
            return REFUSED;
        }
        closesAtMs = atMs;
        for (int i = 0; i < moving.size(); i++) {
            long wantedMs = saleTimeMs(nowMs) + atMs - sentAtMs + i * staggerMs;
            move(moving.get(i), wantedMs - moving.get(i).endsAtMs(), nowMs);
        }
        return DONE;
    }

    private boolean isCountdown(long leftMs, long nowMs) {
        return leftMs > 0 && leftMs <= AuctionTerms.DURATION_MS_MAX && nowMs + leftMs <= lastsUntilMs;
    }

    private Ruling edit(JsonArray given, long nowMs) {
        JsonObject wanted = given.get(0).getAsJsonObject();
        LotModel known = lot(text(wanted, "lot"));
        boolean possible = known == null
                ? given.size() == 1
                : given.size() > 1 && known.hasTerms(given.get(1).getAsJsonObject()) && known.takesWhole(wanted);
        JsonArray one = new JsonArray();
        one.add(wanted);
        return possible ? list(one, nowMs) : REFUSED;
    }

    private Ruling remove(LotModel lot, JsonArray seen) {
        if (begun
                || lot == null
                || !lot.is(LotPhase.WAITING)
                || !lot.hasTerms(seen.get(0).getAsJsonObject())) {
            return REFUSED;
        }
        lots.remove(lot);
        return DONE;
    }

    private Ruling list(JsonArray given, long nowMs) {
        for (JsonElement one : given) {
            LotModel known = lot(text(one.getAsJsonObject(), "lot"));
            if (known != null && !known.allows(one.getAsJsonObject())) {
                return REFUSED;
            }
        }
        int place = lots.size();
        for (JsonElement one : given) {
            LotModel known = lot(one.getAsJsonObject().get("lot").getAsString());
            if (known == null) {
                lots.add(place, new LotModel(one.getAsJsonObject(), this::stepAbove, history));
            } else {
                known.correct(one.getAsJsonObject());
                place = lots.indexOf(known);
            }
            place++;
        }
        if (begun && way == SaleWay.SILENT) {
            openAll(closesAtMs > 0 ? endOnReturnMs(nowMs) : saleTimeMs(nowMs) + eachMs);
        }
        return DONE;
    }

    /** Returns the sale's time, which stops while the sale is paused. */
    private long saleTimeMs(long nowMs) {
        return pausedAtMs < 0 ? nowMs : pausedAtMs;
    }

    private void openAll(long firstEndMs) {
        long untilMs = firstEndMs;
        for (LotModel lot :
                lots.stream().filter(one -> one.is(LotPhase.WAITING)).toList()) {
            lot.open(untilMs);
            untilMs += staggerMs;
        }
    }

    private LotModel waiting() {
        return lots.stream().filter(lot -> lot.is(LotPhase.WAITING)).findFirst().orElse(null);
    }

    private Ruling begin(long untilClosingMs, long nowMs) {
        if (begun || waiting() == null || closesAtMs > 0 && !isCountdown(untilClosingMs, nowMs)) {
            return REFUSED;
        }
        begun = true;
        if (way == SaleWay.SILENT) {
            openAll(saleTimeMs(nowMs) + (closesAtMs > 0 ? untilClosingMs : eachMs));
            return DONE;
        }
        return open(waiting(), nowMs);
    }

    private Ruling next(LotModel lot, long nowMs) {
        boolean may = begun
                && way != SaleWay.SILENT
                && (front == null || !front.is(LotPhase.OPEN))
                && lot != null
                && !lot.is(LotPhase.SOLD);
        return may ? open(lot, nowMs) : REFUSED;
    }

    private Ruling open(LotModel lot, long nowMs) {
        front = lot;
        lot.open(isClocked() ? saleTimeMs(nowMs) + eachMs : liveEndMs);
        return new Ruling(true, lot);
    }

    private Ruling end(LotModel lot, boolean sold) {
        lot.end(sold ? LotPhase.SOLD : LotPhase.PASSED);
        return new Ruling(true, lot);
    }

    private Ruling undo(LotModel lot, int paddle) {
        if (lot != null && lot.isFixed() && (paddle != 0 || lot.is(LotPhase.OPEN))) {
            boolean found = lot.takeBack(paddle, participants::paddleOf);
            offers -= found ? 1 : 0;
            return found ? new Ruling(true, lot) : REFUSED;
        }
        if (lot != null && paddle != 0 && !lot.is(LotPhase.SOLD)) {
            long before = lot.bids();
            boolean found = !lot.isClosing()
                    && !participants.isShared(paddle)
                    && lot.undoLastOf(participants.paddleHolder(paddle));
            offers += lot.bids() - before;
            return found ? new Ruling(true, lot) : REFUSED;
        }
        if (lot != null && lot.canUndoBid()) {
            return counted(lot, LotModel::undoLastStep);
        }
        boolean hammer = lot != null
                && lot == front
                && !isClocked()
                && (paddle == 0 || paddle == participants.paddleOf(lot.leader()))
                && (lot.is(LotPhase.SOLD) || lot.is(LotPhase.PASSED));
        return hammer ? act(lot, one -> one.reopen(liveEndMs)) : REFUSED;
    }

    private Ruling reoffer(LotModel lot, long nowMs) {
        return lot != null && (lot.is(LotPhase.SOLD) || lot.is(LotPhase.PASSED)) ? startOver(lot, nowMs) : REFUSED;
    }

    private Ruling restore(LotModel lot, long nowMs) {
        if (lot == null || !lot.is(LotPhase.WITHDRAWN)) {
            return REFUSED;
        }
        boolean keepsBids = lot.bids() > 0 && (lot == front || way == SaleWay.SILENT);
        return keepsBids ? counted(lot, one -> one.restore(endOnReturnMs(nowMs))) : startOver(lot, nowMs);
    }

    private Ruling startOver(LotModel lot, long nowMs) {
        return act(lot, begun && way == SaleWay.SILENT ? one -> one.open(endOnReturnMs(nowMs)) : LotModel::reset);
    }

    /** Returns the end of a lot that comes back into the sale. */
    private long endOnReturnMs(long nowMs) {
        if (way != SaleWay.SILENT) {
            return isClocked() ? saleTimeMs(nowMs) + eachMs : liveEndMs;
        }
        long untilMs = saleTimeMs(nowMs) + Math.min(LEFT_MS_MIN, eachMs);
        for (LotModel lot : lots) {
            untilMs = lot.is(LotPhase.OPEN) ? Math.max(untilMs, lot.endsAtMs()) : untilMs;
        }
        return untilMs;
    }

    private Ruling moveEnd(String number, long byMs, long nowMs) {
        List<LotModel> moving = running(nowMs).stream()
                .filter(lot -> number.isEmpty() || lot == lot(number))
                .toList();
        if (!isClocked() || byMs == 0 || moving.isEmpty()) {
            return REFUSED;
        }
        moving.forEach(lot -> move(lot, byMs, nowMs));
        return number.isEmpty() ? DONE : new Ruling(true, moving.get(0));
    }

    private List<LotModel> running(long nowMs) {
        return lots.stream()
                .filter(lot -> lot.is(LotPhase.OPEN) && lot.endsAtMs() > saleTimeMs(nowMs))
                .toList();
    }

    private void move(LotModel lot, long byMs, long nowMs) {
        long spareMs = Math.max(0, lot.endsAtMs() - saleTimeMs(nowMs) - Math.min(LEFT_MS_MIN, eachMs));
        lot.endsAtMs(lot.endsAtMs() + Math.max(byMs, -spareMs));
    }

    private Ruling closeLots(String number, long nowMs) {
        List<LotModel> closing = lots.stream()
                .filter(lot -> lot.is(LotPhase.OPEN) && (number.isEmpty() || lot == lot(number)))
                .toList();
        if (!isClocked() || pausedAtMs >= 0 || closing.isEmpty()) {
            return REFUSED;
        }
        closing.forEach(lot -> lot.closeEarly(nowMs));
        return number.isEmpty() ? DONE : new Ruling(true, closing.get(0));
    }

    private Ruling pause(long nowMs) {
        boolean runs = pausedAtMs < 0;
        pausedAtMs = runs ? nowMs : pausedAtMs;
        return runs ? DONE : REFUSED;
    }

    private Ruling resume(long nowMs) {
        if (pausedAtMs < 0) {
            return REFUSED;
        }
        long pausedMs = nowMs - pausedAtMs;
        pausedAtMs = -1;
        extendLots(pausedMs, nowMs);
        return DONE;
    }

    // ---------------------------------------------------------------- the clock

    private void extendLots(long pausedMs, long nowMs) {
        if (isClocked()) {
            lots.stream()
                    .filter(lot -> lot.is(LotPhase.OPEN) && !lot.isClosing())
                    .forEach(lot ->
                            lot.endsAtMs(Math.max(lot.endsAtMs() + pausedMs, nowMs + Math.min(LEFT_MS_MIN, eachMs))));
        }
    }

    private Ruling resumeAfterOutage(long nowMs) {
        if (pausedAtMs < 0) {
            extendLots(0, nowMs);
        }
        return DONE;
    }

    private Ruling clock(long nowMs) {
        boolean timeIsUp = nowMs >= lastsUntilMs;
        LotModel due = lots.stream()
                .filter(lot ->
                        lot.is(LotPhase.OPEN) && (timeIsUp || isClocked() && pausedAtMs < 0 && lot.endsAtMs() <= nowMs))
                .findFirst()
                .orElse(null);
        if (due != null) {
            endedByClock = timeIsUp || due.isClosing() ? null : due;
            return end(due, due.reachesReserve());
        }
        boolean between = begun && isClocked() && lots.stream().noneMatch(lot -> lot.is(LotPhase.OPEN));
        if (between && pausedAtMs < 0 && !timeIsUp && waiting() != null) {
            return open(waiting(), nowMs);
        }
        over = timeIsUp || between && waiting() == null;
        return over ? DONE : REFUSED;
    }
}

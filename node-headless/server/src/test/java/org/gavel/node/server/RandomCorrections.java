package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.client.NextBidder;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.sale.WinnersClaim;
import org.gavel.protocol.client.ClosingTerms;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;

/** Plays the desk's corrections of lots, and checks who gets a second chance and that a repetition changes nothing. */
final class RandomCorrections {
    private final RandomEvening evening;

    /** The paddles that have backed out of each fall of the hammer. */
    private final Map<Object, Set<Integer>> declined = new HashMap<>();

    /** The falls of the hammer that have been corrected in any way. */
    private final Set<Object> corrected = new HashSet<>();

    /** The falls of the hammer whose buyer may have the lot through a second chance. */
    private final Set<Object> offered = new HashSet<>();

    /** The last correction of each fall of the hammer, until a reversal or a block gives it a new meaning. */
    private final Map<Object, Consumer<ResultRow>> latest = new HashMap<>();

    /** The file of paper bids of each sale, which only grows. */
    private final Map<String, String> sheets = new HashMap<>();

    private int paperPaddle = 100;

    RandomCorrections(RandomEvening evening) {
        this.evening = evening;
    }

    /** Does this to any lot that the desk can correct, preferably to one that it has corrected before. */
    void onAnyLot(Consumer<ResultRow> action) {
        Ledger ledger = evening.ledger();
        List<ResultRow> rows = ledger.rows().stream()
                .filter(row -> ledger.changes().isCorrectable(row) && !ledger.hasFixedPrice(row))
                .toList();
        List<ResultRow> again =
                rows.stream().filter(row -> corrected.contains(key(row))).toList();
        if (!rows.isEmpty()) {
            action.accept(evening.anyOf(again.isEmpty() || evening.onceIn(2) ? rows : again));
        }
    }

    private static Object key(ResultRow row) {
        return row.hammer() == null ? row.address() : row.hammer();
    }

    private ResultRow present(ResultRow row) {
        return evening.ledger().row(row.saleId(), row.lot());
    }

    private LotInfo lotOf(ResultRow row) {
        return evening.await(evening.house.sale(row.saleId())).lot(row.lot());
    }

    void onReversal() {
        declined.clear();
        latest.clear();
        offered.addAll(corrected);
    }

    void correct(ResultRow row) {
        switch (evening.random.nextInt(9)) {
            case 0, 1 -> offerToTheNext(row);
            case 2, 3 -> offerToTheRunnerUp(row);
            case 4 -> outbidOnPaperAndBackOut(row);
            case 5 -> byHand(row, null, evening.anyOf(List.of(20_00L, 300_00L)));
            case 6 -> byHand(row, evening.anyPaddle(), 300_00L);
            case 7 -> sellToTheHighBidder(row);
            default -> repeat(row);
        }
    }

    private void enter(ResultRow row, Consumer<ResultRow> correction) {
        corrected.add(key(row));
        latest.put(key(row), correction);
        correction.accept(row);
    }

    private void repeat(ResultRow row) {
        evening.tell("again:");
        evening.unchangedBy("a repeated correction", () -> latest.getOrDefault(key(row), any -> {})
                .accept(row));
    }

    private void byHand(ResultRow row, Integer paddle, long cents) {
        Function<Ledger, Change> change =
                ledger -> ledger.changes().correct(row.saleId(), row.lot(), paddle, null, cents);
        String what = "correct " + row.address() + " to " + paddle + " for " + cents;
        if (evening.record(what, change)) {
            corrected.add(key(row));
            latest.put(key(row), now -> evening.record(what, change));
            if (paddle != null) {
                declined.remove(key(row));
                evening.entered.add(paddle);
            }
        }
    }

    /** Sells a passed lot to its high bidder after all, who may then back out. */
    private void sellToTheHighBidder(ResultRow row) {
        if (row.hammer() == null && lotOf(row).highBidder().paddle() > 0) {
            byHand(row, lotOf(row).highBidder().paddle(), lotOf(row).priceCents());
            offerToTheRunnerUp(present(row));
        }
    }

    /** Voids a lot, and sometimes puts it up again as {@code --again} does. */
    void takeAway(ResultRow row) {
        declined.remove(key(row));
        enter(
                row,
                now -> evening.record(
                        "void " + row.address(), it -> it.changes().voidSale(row.saleId(), row.lot())));
        if (evening.onceIn(2) && !evening.ledger().sale(row.saleId()).finished()) {
            evening.tell("reoffer", row.address());
            evening.attempt(() -> evening.house.say(row.saleId(), SaleWord.reoffer(row.lot(), "")));
        }
    }

    // ---------------------------------------------------------------- second chances

    private boolean sellTo(CompletableFuture<Optional<NextBidder>> found, ResultRow row) {
        Optional<NextBidder> next = evening.await(found);
        boolean isSold = next.isPresent()
                && evening.record(
                        "sell " + row.address() + " to " + next.get().label() + " for "
                                + next.get().cents(),
                        it -> next.get().sale(it, row));
        if (isSold) {
            corrected.add(key(row));
            offered.add(key(row));
            latest.put(key(row), this::repeatRunnerUp);
        }
        return isSold;
    }

    /** A block rightly moves the lot on. */
    private void repeatRunnerUp(ResultRow row) {
        if (!isBuyerBlocked(row)) {
            sellTo(NextBidder.runnerUp(evening.house, evening.ledger(), row), row);
        }
    }

    void offerToTheNext(ResultRow row) {
        Ledger before = evening.ledger();
        ResultRow was = before.unmerged().row(row.saleId(), row.lot());
        if (sellTo(NextBidder.find(evening.house, before, row), row)) {
            Set<Integer> out = declined.computeIfAbsent(key(row), any -> new HashSet<>());
            out.addAll(was.isSold() ? was.buyer().paddles() : List.of());
            checkNewBuyer(row, out);
        }
    }

    private void offerToTheRunnerUp(ResultRow row) {
        boolean backsOut = row.isSold() && !offered.contains(key(row));
        if (sellTo(NextBidder.runnerUp(evening.house, evening.ledger(), row), row)) {
            checkNewBuyer(row, backsOut ? Set.copyOf(row.buyer().paddles()) : Set.of());
            declined.remove(key(row));
            repeat(present(row));
        }
    }

    private void checkNewBuyer(ResultRow row, Set<Integer> out) {
        assertThat(present(row).buyer().paddles())
                .as("a second chance goes to no bill that has backed out")
                .noneMatch(out::contains);
        assertThat(isBuyerBlocked(row))
                .as("a second chance goes to no blocked guest")
                .isFalse();
    }

    /** A buyer in a single auction may be known only by the phone's ID. */
    private boolean isBuyerBlocked(ResultRow row) {
        return evening.ledger().unmerged().row(row.saleId(), row.lot()).buyer().bidders().stream()
                .anyMatch(buyer -> evening.phones.stream()
                        .anyMatch(phone -> evening.blocked.contains(phone.paddle())
                                && (phone.paddle() == buyer.paddle()
                                        || phone.uid().equals(buyer.id()))));
    }

    // ---------------------------------------------------------------- paper

    private void outbidOnPaperAndBackOut(ResultRow row) {
        if (row.isSold()
                && !corrected.contains(key(row))
                && !evening.ledger().sale(row.saleId()).single()
                && row.buyer().paddles().stream().noneMatch(evening.blocked::contains)
                && !claimOn(row).isBoughtAtOnce()) {
            long amount = Math.max(row.priceCents(), claimOn(row).maximumCents()) / 100 + 30;
            evening.unchangedBy("a paper bid whose bidder backs out", () -> {
                addToTheSheet(row, evening.onceIn(3) ? evening.nextPaddle() : ++paperPaddle, amount);
                offerToTheNext(present(row));
            });
        }
    }

    private ClosingTerms termsOf(ResultRow row) {
        return evening.await(evening.house.sale(row.saleId()))
                .secrets()
                .closingTerms()
                .get(row.lot());
    }

    private WinnersClaim claimOn(ResultRow row) {
        return Optional.ofNullable(termsOf(row))
                .flatMap(ClosingTerms::claim)
                .filter(claim -> claim.isBoughtAtOnce()
                        || !evening.blocked.contains(lotOf(row).highBidder().paddle()))
                .orElse(WinnersClaim.NONE);
    }

    /** Checks the first thing that happens to a lot after its close. The line has been accepted. */
    private void checkAgainstTheClose(ResultRow before, int paddle, long cents) {
        ResultRow after = present(before);
        LotInfo lot = lotOf(before);
        long minimumCents = lot.bids() == 0
                ? lot.priceCents()
                : termsOf(before)
                        .prices()
                        .standingAt(lot.priceCents(), Uid.NOBODY)
                        .minimumCents();
        boolean isRefused = cents < minimumCents || isPartnerOfHighBidder(before, paddle);
        if (!before.isSold()) {
            assertThat(after.isSold())
                    .as("a paper bid buys an unsold lot from its reserve and its minimum bid upwards")
                    .isEqualTo(!isRefused && cents >= termsOf(before).prices().reserveCents());
        } else if (claimOn(before).isBoughtAtOnce() || isRefused) {
            assertThat(describe(after))
                    .as("a late or low paper bid changes nothing")
                    .isEqualTo(describe(before));
        } else if (cents <= claimOn(before).maximumCents()) {
            assertThat(after.buyer().paddles())
                    .as("a maximum keeps the lot")
                    .isEqualTo(before.buyer().paddles());
            assertThat(after.priceCents()).isBetween(cents, claimOn(before).maximumCents());
        } else {
            assertThat(after.buyer().paddles()).as("a higher paper bid wins").contains(paddle);
            assertThat(after.priceCents()).isEqualTo(cents);
        }
    }

    private boolean isPartnerOfHighBidder(ResultRow row, int paddle) {
        int leader = lotOf(row).highBidder().paddle();
        return leader != paddle
                && evening.ledger().guests(leader).stream()
                        .anyMatch(bill -> bill.paddles().contains(paddle));
    }

    /** Enters a sale's file again, usually with one more line, which may win or lose. */
    void enterPaper(ResultRow row) {
        if (evening.ledger().sale(row.saleId()).single()) {
            return;
        }
        if (evening.onceIn(3)) {
            evening.unchangedBy("a file that is entered again", () -> enterSheet(row.saleId(), ""));
        } else {
            long amount = Math.max(row.priceCents(), lotOf(row).priceCents()) / 100 + evening.random.nextInt(-9, 10);
            addToTheSheet(row, evening.onceIn(2) ? evening.anyPaddle() : ++paperPaddle, Math.max(1, amount));
        }
    }

    private void addToTheSheet(ResultRow row, int paddle, long amount) {
        List<String> others = otherLots(row);
        String before = describe(row);
        boolean isFirst = !corrected.contains(key(row))
                && sheets.getOrDefault(row.saleId(), "").lines().noneMatch(line -> line.startsWith(row.lot() + " "));
        boolean isEntered = enterSheet(row.saleId(), row.lot() + " " + paddle + " " + amount + "\n");
        if (isEntered && isFirst) {
            checkAgainstTheClose(row, paddle, amount * 100);
        }
        if (isEntered && !before.equals(describe(present(row)))) {
            corrected.add(key(row));
            latest.remove(key(row));
            declined.remove(key(row));
            evening.entered.addAll(evening.ledger()
                    .unmerged()
                    .row(row.saleId(), row.lot())
                    .buyer()
                    .paddles());
        }
        assertThat(otherLots(row))
                .as("a new line of a file changes no other lot")
                .isEqualTo(others);
    }

    private List<String> otherLots(ResultRow row) {
        return evening.ledger().rows(row.saleId()).stream()
                .filter(other -> !other.lot().equals(row.lot()))
                .map(RandomCorrections::describe)
                .toList();
    }

    private static String describe(ResultRow row) {
        return row.address() + (row.isSold() ? " to " + row.buyer().paddles() + " for " + row.priceCents() : " unsold");
    }

    private static PaperSheet parse(String sheet) {
        try {
            return LotsFile.parseBids(sheet, "", AmountNotation.TERMINAL);
        } catch (LotsFileException e) {
            throw new AssertionError(e);
        }
    }

    /** Does what {@code correct --paper} does, and returns false if the file has a mistake. */
    private boolean enterSheet(String saleId, String newLine) {
        String sheet = sheets.getOrDefault(saleId, "") + newLine;
        evening.tell("paper for", saleId, sheet.lines().toList());
        Ledger ledger = evening.ledger();
        PaperBids paper =
                new PaperBids(parse(sheet), ledger, evening.await(evening.house.sale(saleId)), AmountNotation.TERMINAL);
        paper.lines().forEach(line -> evening.tell("  ", line.sentence()));
        if (!paper.with(PaperBids.Effect.MISTAKE).isEmpty()) {
            return false;
        }
        evening.await(evening.house.recordAll(paper.changes(), PaperBids.REASON));
        sheets.put(saleId, sheet);
        return true;
    }
}

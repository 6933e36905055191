package org.gavel.node.verification.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.gavel.node.verification.prices.OfferList.Offer;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays seeded bidding against the production rules, and compares them with an {@link OfferList} after every step. */
@Tag("ci")
class MaximumBidPropertyTest {
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(300, 3_000));
    private static final long SEEDS_PER_MISTAKE = 300;
    private static final int COMMANDS_MAX = 24;
    private static final long DURATION_MS = 12_000;
    private static final long SOFT_CLOSE_MS = 3_000;
    private static final Uid ORGANISER = new Uid(1);
    private static final List<Uid> BIDDERS = List.of(new Uid(11), new Uid(12), new Uid(13));
    /** Small amounts make ties and exact boundaries common. */
    private static final Steps TABLE =
            new Steps(List.of(new Steps.Step(0, 2), new Steps.Step(20, 5), new Steps.Step(50, 10)));

    private final Set<String> seen = new TreeSet<>();

    /** Says where the thing is sold. */
    enum Format {
        SINGLE,
        TIMED,
        SILENT
    }

    /** Names a mistake that is planted between the test and the rules, so that the rules appear to make it. */
    enum Mistake {
        NONE,
        LATER_BIDDER_WINS_A_TIE,
        MAXIMUM_IS_BID_IN_FULL,
        MAXIMUM_CANNOT_BE_LOWERED,
        RESERVE_IS_ONE_CENT_HIGHER,
        NO_SOFT_CLOSE,
        BUY_NOW_TAKES_ANY_PRICE,
        UNDO_TAKES_TWO_COMMANDS,
        SNAPSHOT_LOSES_MAXIMA
    }

    @ParameterizedTest
    @EnumSource
    void shouldAgreeWithAModelThatRanksAllOffers(Format format) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(new Game(format, seed, Mistake.NONE).firstDifference())
                    .as("seed " + seed)
                    .isEmpty();
        }
        assertThat(seen)
                .contains("tie", "raised", "lowered", "outbid at once", "lifted to the reserve", "bought")
                .contains("extended", "too late", "sold", "unsold");
        assertThat(seen.contains("undone")).isEqualTo(format != Format.SINGLE);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldNoticeAPlantedMistake(Mistake mistake) {
        for (Format format : Format.values()) {
            boolean noticed = LongStream.rangeClosed(1, SEEDS_PER_MISTAKE)
                    .anyMatch(seed ->
                            !new Game(format, seed, mistake).firstDifference().isEmpty());
            assertThat(noticed)
                    .as(format.name())
                    .isEqualTo(format != Format.SINGLE || mistake != Mistake.UNDO_TAKES_TWO_COMMANDS);
        }
    }

    /** Sells one lot or item. */
    private final class Game {
        private final Format format;
        private final Mistake mistake;
        private final SplittableRandom random;
        private final String lot;
        private final long softCloseMs;
        private final List<String> story = new ArrayList<>();
        private AuctionState rules = new AuctionState();
        private OfferList model;
        private long endsAtMs = DURATION_MS;
        private int undoable;
        private long nowMs;
        private long sequence;

        Game(Format format, long seed, Mistake mistake) {
            this.format = format;
            this.mistake = mistake;
            random = new SplittableRandom(seed);
            lot = format == Format.SINGLE ? "" : "1";
            softCloseMs = random.nextBoolean() ? SOFT_CLOSE_MS : 0;
            long start = random.nextInt(12);
            long reserve = random.nextInt(3) == 0 ? 0 : start + 1 + random.nextInt(60);
            long buyNow = random.nextBoolean() ? 0 : Math.max(start, reserve) + 1 + random.nextInt(30);
            long increment = format != Format.SINGLE && random.nextBoolean() ? 0 : 1 + random.nextInt(5);
            LongUnaryOperator step = price -> increment > 0 ? increment : price < 20 ? 2 : price < 50 ? 5 : 10;
            model = new OfferList(start, reserve, buyNow, step, List.of());
            story.add("start " + start + ", increment " + increment + ", reserve " + reserve + ", buy now " + buyNow);
            boolean wrongReserve = reserve > 0 && mistake == Mistake.RESERVE_IS_ONE_CENT_HIGHER;
            open(start, increment, wrongReserve ? reserve + 1 : reserve);
        }

        private void open(long start, long increment, long reserve) {
            long softMs = mistake == Mistake.NO_SOFT_CLOSE ? 0 : softCloseMs;
            long buyNow = model.buyNowCents();
            if (format == Format.SINGLE) {
                Item item = Item.of("lamp", "Lamp", "", start, increment, reserve == 0 ? null : reserve)
                        .withBuyNow(buyNow == 0 ? null : buyNow);
                open(new AuctionTerms("lamp-1", item, ORGANISER, "Clara", DURATION_MS, softMs));
                return;
            }
            SaleTerms terms = new SaleTerms(SaleWay.valueOf(format.name()), DURATION_MS, 0, softMs, 0, "", TABLE);
            open(new AuctionTerms("sale-1", Item.ofSale("sale", "Sale", terms), ORGANISER, "Clara", 9_000_000, 0));
            SaleLot lamp = aLot(lot, "Lamp")
                    .start(start)
                    .increment(increment)
                    .reserve(reserve)
                    .buyNow(buyNow)
                    .build();
            send(ORGANISER, SaleWord.lots(List.of(lamp)));
            send(ORGANISER, SaleWord.begin());
        }

        private void open(AuctionTerms terms) {
            rules.apply(0, CommandId.NONE, AuctionCommand.open(terms));
        }

        private boolean send(Uid sender, SaleWord command) {
            return rules.apply(nowMs, new CommandId(sender, 1, ++sequence), command.toBytes())
                    .accepted();
        }

        /** Returns the commands up to the first difference, or an empty string if there is none. */
        String firstDifference() {
            for (int left = 1 + random.nextInt(COMMANDS_MAX); left > 0; left--) {
                nowMs += 500L * random.nextInt(3);
                boolean undo = format != Format.SINGLE && nowMs < endsAtMs && random.nextInt(5) == 0;
                boolean sameAnswer = undo ? undo() : offer();
                if (random.nextInt(4) == 0) {
                    moveToAnotherReplica();
                }
                if (!sameAnswer || !actual().equals(expected())) {
                    return story + ": the rules have " + actual() + ", the model " + expected()
                            + (sameAnswer ? "" : ", and only one of them accepted the last command");
                }
            }
            rules.apply(Math.max(nowMs, endsAtMs), CommandId.NONE, AuctionCommand.close());
            boolean sold =
                    lot.isEmpty() ? rules.sold() : rules.lot(lot).orElseThrow().phase() == LotPhase.SOLD;
            note(sold ? "sold" : "unsold", true);
            boolean same = sold == model.isReserveMet()
                    && standing().priceCents() == model.priceCents()
                    && standing().leader().equals(model.winner());
            return same ? "" : story + ": it ends " + (sold ? "sold" : "unsold") + " at " + standing();
        }

        private boolean undo() {
            story.add("undo");
            boolean accepted = undoable > 0 && !model.isBought();
            if (accepted) {
                model = model.undone();
                undoable--;
            }
            note("undone", accepted);
            boolean answer = send(ORGANISER, SaleWord.undo(lot, ""));
            if (mistake == Mistake.UNDO_TAKES_TWO_COMMANDS) {
                send(ORGANISER, SaleWord.undo(lot, ""));
            }
            return answer == accepted;
        }

        private boolean offer() {
            Offer offer = draw();
            story.add(offer.bidder().value() + " " + offer.kind() + " " + offer.cents() + " at " + nowMs + " ms");
            boolean answer = send(offer.bidder(), command(offer));
            note("too late", nowMs >= endsAtMs);
            if (nowMs >= endsAtMs || !model.accepts(offer)) {
                return !answer;
            }
            OfferList before = model;
            model = model.plus(offer);
            if (!model.looksLike(before)) {
                note("extended", nowMs + softCloseMs > endsAtMs);
                endsAtMs = Math.max(endsAtMs, nowMs + softCloseMs);
                undoable++;
            }
            noteCases(before, offer);
            return answer;
        }

        private Offer draw() {
            Uid bidder = BIDDERS.get(random.nextInt(BIDDERS.size()));
            if (random.nextInt(25) == 0) {
                return new Offer(bidder, BidKind.BUY_NOW, model.buyNowCents() + (random.nextInt(3) == 0 ? 1 : 0));
            }
            long near =
                    switch (random.nextInt(6)) {
                        case 0 -> model.priceCents();
                        case 1 -> model.minimumCents();
                        case 2 -> model.ceiling(model.winner());
                        case 3 -> model.reserveCents();
                        default -> model.minimumCents() + random.nextInt(25);
                    };
            BidKind kind = random.nextInt(3) == 0 ? BidKind.BID : BidKind.MAXIMUM;
            return new Offer(bidder, kind, Math.max(1, near + (random.nextBoolean() ? 0 : random.nextInt(-1, 2))));
        }

        private SaleWord command(Offer offer) {
            long top = model.ceiling(model.winner());
            boolean own = offer.bidder().equals(model.winner());
            boolean maximum = offer.kind() == BidKind.MAXIMUM;
            long cents =
                    switch (mistake) {
                        case LATER_BIDDER_WINS_A_TIE -> !own && offer.cents() == top ? top + 1 : offer.cents();
                        case MAXIMUM_CANNOT_BE_LOWERED ->
                            own && maximum && model.accepts(offer) ? Math.max(top, offer.cents()) : offer.cents();
                        case BUY_NOW_TAKES_ANY_PRICE ->
                            offer.kind() == BidKind.BUY_NOW ? model.buyNowCents() : offer.cents();
                        default -> offer.cents();
                    };
            BidKind kind = maximum && mistake == Mistake.MAXIMUM_IS_BID_IN_FULL ? BidKind.BID : offer.kind();
            return SaleWord.bid(kind, lot, cents, 0);
        }

        private void moveToAnotherReplica() {
            story.add("snapshot");
            String json = rules.snapshot().toJson();
            if (mistake == Mistake.SNAPSHOT_LOSES_MAXIMA) {
                json = json.replace("\"maximumCents\"", "\"lost\"");
            }
            String history = rules.history().encode();
            rules = new AuctionState();
            try {
                rules.restore(
                        AuctionSnapshot.fromBytes(json.getBytes(StandardCharsets.UTF_8)), BidHistory.decode(history));
            } catch (MalformedException e) {
                throw new AssertionError(story + ": cannot read " + json, e);
            }
        }

        private Standing standing() {
            return lot.isEmpty()
                    ? rules.standing()
                    : rules.lot(lot).orElseThrow().standing();
        }

        private String actual() {
            Standing now = standing();
            List<Long> hidden = BIDDERS.stream()
                    .map(bidder -> Math.max(0, rules.maximumOf(bidder, lot) - now.priceCents()))
                    .toList();
            return describe(now.leader(), now.priceCents(), hidden, now.minimumCents(), now.endsAtMs());
        }

        private String expected() {
            long price = model.priceCents();
            List<Long> hidden = BIDDERS.stream()
                    .map(bidder -> model.isBought() ? 0 : Math.max(0, model.ceiling(bidder) - price))
                    .toList();
            return describe(model.winner(), price, hidden, model.minimumCents(), endsAtMs);
        }

        private String describe(Uid winner, long priceCents, List<Long> hidden, long minimumCents, long endMs) {
            return winner.value() + " at " + priceCents + " with " + hidden + " to spare"
                    + (model.isBought() ? "" : ", minimum " + minimumCents + ", until " + endMs + " ms");
        }

        private void noteCases(OfferList before, Offer offer) {
            long top = before.ceiling(before.winner());
            boolean own = offer.bidder().equals(before.winner());
            boolean maximum = offer.kind() == BidKind.MAXIMUM;
            note("tie", !own && offer.cents() == top);
            note("raised", own && maximum && offer.cents() > top);
            note("lowered", own && maximum && offer.cents() < top);
            note("outbid at once", !model.winner().equals(offer.bidder()));
            note("lifted to the reserve", own && maximum && !model.looksLike(before));
            note("bought", model.isBought());
        }

        private void note(String what, boolean happened) {
            if (happened) {
                seen.add(what);
            }
        }
    }
}

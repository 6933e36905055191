package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.CheckedIn;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

/**
 * Plays each random sale twice. One run closes and then takes paper bids; the other takes the same bids from its clerk
 * just before the close. After every line, both must have the same buyer and price.
 */
class RandomPaperBidsTest {
    private static final long FIRST_SEED = Long.getLong("gavel.firstSeed", 1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", 300);

    private static final Uid CLERK = new Uid(1);
    private static final String SALE = "fair-1";
    private static final long DAY_MS = 86_400_000;
    private static final int PADDLES = 5;
    private static final long BUY_NOW_CENTS = 300_00;

    private record Command(Uid sender, byte[] body) {}

    private final List<Command> commands = new ArrayList<>();
    private SplittableRandom random;
    private SaleWay way;

    @Test
    void shouldGiveEachPaperBidTheResultOfTheSameBidBeforeTheClose() throws MalformedException {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            random = new SplittableRandom(seed);
            commands.clear();
            compare("-Dgavel.firstSeed=" + seed + " -Dgavel.seeds=1");
        }
    }

    private void compare(String seed) throws MalformedException {
        open();
        for (int bids = random.nextInt(5); bids > 0; bids--) {
            BidKind kind = onceIn(12) ? BidKind.BUY_NOW : onceIn(2) ? BidKind.MAXIMUM : BidKind.BID;
            say(SaleWord.bid(kind, "1", kind == BidKind.BUY_NOW ? BUY_NOW_CENTS : amount(), paddle()));
        }
        SaleInfo sale = finished(closed());
        Ledger start = withBlockAndMerge(sale);

        List<PaperSheet.Bid> sheet = new ArrayList<>();
        Ledger lineByLine = start;
        for (int line = 1, lines = 1 + random.nextInt(5); line <= lines; line++) {
            PaperSheet.Bid bid = new PaperSheet.Bid(line, "1", paddle(), amount());
            if (sheet.stream().anyMatch(other -> other.cents() == bid.cents() && isOneBill(start, other, bid))) {
                continue; // The desk takes that for a line that it has entered before.
            }
            sheet.add(bid);
            say(SaleWord.bid("1", bid.cents(), bid.paddle()));
            String expected = result(ledgerOf(finished(closed()), List.of()));
            lineByLine = enter(sheet, lineByLine, sale);

            assertThat(result(enter(sheet, start, sale)))
                    .as("%s, at once: %s", seed, sheet)
                    .isEqualTo(expected);
            assertThat(result(lineByLine))
                    .as("%s, line by line: %s", seed, sheet)
                    .isEqualTo(expected);
            assertThat(enter(sheet, lineByLine, sale).entries())
                    .as("%s, again: %s", seed, sheet)
                    .isEqualTo(lineByLine.entries());
        }
    }

    private static boolean isOneBill(Ledger ledger, PaperSheet.Bid one, PaperSheet.Bid other) {
        return ledger.guests(one.paddle()).equals(ledger.guests(other.paddle()));
    }

    private void open() {
        way = SaleWay.values()[random.nextInt(SaleWay.values().length)];
        Steps steps =
                onceIn(2) ? Steps.USUAL : new Steps(List.of(new Steps.Step(0, 2_00), new Steps.Step(60_00, 25_00)));
        Item item = Item.ofSale("fair", "Fair", new SaleTerms(way, DAY_MS / 2, 0, 0, 0, "", steps));
        commands.add(
                new Command(Uid.NOBODY, AuctionCommand.open(new AuctionTerms(SALE, item, CLERK, "Clara", DAY_MS, 0))));
        say(SaleWord.lots(List.of(aLot("1", "Lamp")
                .start(10_00L * random.nextInt(5))
                .increment(onceIn(2) ? 0 : 5_00L * random.nextInt(1, 5))
                .reserve(onceIn(2) ? 0 : 20_00L * random.nextInt(2, 12))
                .buyNow(onceIn(3) ? BUY_NOW_CENTS : 0)
                .seller(onceIn(5) ? "Guest 3" : "")
                .build())));
        IntStream.rangeClosed(1, PADDLES).forEach(paddle -> say(SaleWord.paddle(paddle, "Guest " + paddle)));
        say(SaleWord.begin());
    }

    /** The desk blocks and merges after the close of one run, and so just before the paper bids of the other. */
    private Ledger withBlockAndMerge(SaleInfo sale) {
        List<CheckedIn> blocked = new ArrayList<>();
        if (onceIn(3)) {
            int paddle = paddle();
            Uid id = Bidder.inTheRoom(SALE, paddle, "").id();
            blocked.add(new CheckedIn(id, paddle, "Guest " + paddle, true));
            commands.add(new Command(Uid.NOBODY, new EndMaximums(id).toBytes()));
        }
        Ledger ledger = ledgerOf(sale, blocked);
        if (!onceIn(3)) {
            return ledger;
        }
        commands.add(new Command(Uid.NOBODY, new Amendments(Map.of(), Map.of(1, 1, 2, 1)).toBytes()));
        return ledger.after(ledger.changes().merge(ledger.guest("2"), ledger.guest("1")));
    }

    /** Returns an amount near the minimum bid or the high bidder's maximum, where the rules differ, or any other. */
    private long amount() {
        LotState lot = played().lot("1").orElseThrow();
        long near =
                switch (random.nextInt(5)) {
                    case 0 -> lot.standing().priceCents();
                    case 1 -> lot.standing().minimumCents();
                    case 2 -> Math.max(lot.maximumCents(), lot.lot().reserveCents());
                    default -> lot.standing().priceCents() + 5_00L * random.nextInt(-4, 30);
                };
        return Math.max(1, near + (onceIn(2) ? 0 : random.nextInt(-1, 2)));
    }

    private int paddle() {
        return 1 + random.nextInt(PADDLES);
    }

    private boolean onceIn(int times) {
        return random.nextInt(times) == 0;
    }

    private void say(SaleWord command) {
        commands.add(new Command(CLERK, command.toBytes()));
    }

    private AuctionState played() {
        AuctionState state = new AuctionState();
        commands.forEach(command -> apply(state, command.sender, command.body));
        return state;
    }

    private static void apply(AuctionState state, Uid sender, byte[] body) {
        state.apply(1, new CommandId(sender, 1, 1), body);
    }

    /** Plays all commands, and ends the lot and the sale. */
    private AuctionState closed() {
        AuctionState state = played();
        if (way == SaleWay.LIVE) {
            apply(state, CLERK, SaleWord.sold("1").toBytes());
            apply(state, CLERK, SaleWord.passed("1").toBytes());
        } else {
            apply(state, CLERK, SaleWord.closeLots("1").toBytes());
            apply(state, Uid.NOBODY, AuctionCommand.close());
        }
        apply(state, CLERK, SaleWord.end().toBytes());
        assertThat(state.lot("1").orElseThrow().phase()).isIn(LotPhase.SOLD, LotPhase.PASSED);
        return state;
    }

    /** Returns the sale as the desk reads it from the stored result. */
    private static SaleInfo finished(AuctionState state) throws MalformedException {
        AuctionSnapshot stored =
                AuctionSnapshot.fromBytes(state.snapshot().asRecord().toJson().getBytes(StandardCharsets.UTF_8));
        return SaleInfo.of(stored, 0, 0, CLERK, Operators.NONE, new LotInfoCache());
    }

    private static Ledger ledgerOf(SaleInfo sale, List<CheckedIn> checkedIn) {
        return Ledger.of(List.of(SaleResults.of(sale)), List.of(), checkedIn);
    }

    private static Ledger enter(List<PaperSheet.Bid> bids, Ledger before, SaleInfo sale) {
        PaperBids paper =
                new PaperBids(new PaperSheet(bids, List.of(), List.of()), before, sale, AmountNotation.TERMINAL);
        assertThat(paper.with(PaperBids.Effect.MISTAKE)).isEmpty();
        Ledger ledger = before;
        for (Change change : paper.changes()) {
            ledger = ledger.after(change);
        }
        return ledger;
    }

    private static String result(Ledger ledger) {
        ResultRow row = ledger.unmerged().row(SALE, "1");
        return row.isSold() ? "paddle " + row.buyer().paddle() + " for " + row.priceCents() : "not sold";
    }
}

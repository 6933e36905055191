package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.ledger.Change;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays random evenings of bidders, clerks and desks on a simulated cluster. It does not restate the rules, but
 * compares runs: {@link RandomBidding} a corrected lot with one that never had the bid, and {@link RandomDesk} the
 * bills before and after what must not change them, such as a repetition. {@link SecretMaxima} reads the histories.
 */
@Tag("ci")
class CombinedCorrectionsTest {
    private static final int USUAL_SEEDS = 60;
    private static final long FIRST_SEED = Long.getLong("gavel.firstSeed", 1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", USUAL_SEEDS);
    private static final int SALE_STEPS = 50;
    private static final int DESK_STEPS = 14;
    private static final int SECOND_SALE_STEPS = 15;
    /** These go past limits, and take long. */
    private static final int SEEDS_PER_FLOOD = 50;

    private static final int SEEDS_PER_LONG_SEASON = 2_000;
    private static final int AUCTIONS_OF_A_LONG_SEASON = 1_010;

    @Test
    void shouldKeepWinnersAndBillsRightThroughAnyCombinationOfCorrections() {
        List<Long> failed = new ArrayList<>();
        Set<Object> played = new HashSet<>(Set.of(SaleAction.UNKNOWN));
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            RandomEvening evening = new RandomEvening(seed);
            try {
                play(evening, seed);
                played.addAll(evening.accepted);
                evening.ledger()
                        .entries()
                        .forEach(entry -> played.add(entry.change().getClass()));
            } catch (AssertionError | RuntimeException e) {
                failed.add(seed);
                System.out.println("seed " + seed + ": " + e.toString().replaceAll("\\s+", " "));
                if (SEEDS == 1) {
                    throw new AssertionError(String.join("\n", evening.story), e);
                }
            }
        }
        assertThat(failed)
                .as("failed seeds; -Dgavel.firstSeed=SEED -Dgavel.seeds=1 prints the steps of one")
                .isEmpty();
        if (SEEDS >= USUAL_SEEDS) {
            assertThat(played)
                    .as("the kinds of command and of ledger entry that have taken effect")
                    .contains((Object[]) SaleAction.values())
                    .contains((Object[]) Change.class.getPermittedSubclasses());
        }
    }

    @Test
    void shouldHaveAGeneratorForEveryKindOfLedgerEntry() {
        assertThat(Set.<Object>copyOf(new RandomDesk(new RandomEvening(1)).kinds()))
                .containsExactlyInAnyOrder((Object[]) Change.class.getPermittedSubclasses());
    }

    private static void play(RandomEvening evening, long seed) {
        RandomDesk desk = new RandomDesk(evening);
        desk.checkIn();
        desk.checkIn();
        holdSale(evening, desk, "fair", SALE_STEPS, seed % SEEDS_PER_FLOOD == 0);
        if (evening.onceIn(4)) {
            desk.play();
            holdSale(evening, desk, "encore", SECOND_SALE_STEPS, false);
        }
        if (evening.onceIn(4)) {
            desk.holdSingleAuction();
        }
        for (int step = 0; step < DESK_STEPS; step++) {
            if (evening.onceIn(15)) {
                desk.eraseNames();
            } else if (evening.onceIn(40)) {
                evening.restart();
            }
            desk.play();
        }
        if (seed % SEEDS_PER_LONG_SEASON == 0) {
            desk.holdAuctionsWithoutBids(AUCTIONS_OF_A_LONG_SEASON);
        }
    }

    private static void holdSale(RandomEvening evening, RandomDesk desk, String name, int steps, boolean floods) {
        RandomBidding sale = new RandomBidding(evening, name);
        for (int step = 0; step < steps && !sale.isOver(); step++) {
            if (floods && step == steps / 2) {
                sale.flood();
            } else if (evening.onceIn(12)) {
                desk.play();
                sale.awaitTheRing();
            } else if (evening.onceIn(100)) {
                sale.restart();
            } else {
                sale.play();
            }
        }
        sale.finish();
    }
}

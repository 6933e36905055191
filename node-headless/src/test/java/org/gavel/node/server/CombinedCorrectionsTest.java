package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays random evenings of bidders, clerks and desks on a simulated cluster. It does not restate the rules, but
 * compares runs: {@link RandomBidding} a corrected lot with one that never had the bid, and {@link RandomDesk} the
 * bills before and after what must not change them.
 */
@Tag("full")
class CombinedCorrectionsTest {
    private static final long FIRST_SEED = Long.getLong("gavel.firstSeed", 1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", 60);
    private static final int SALE_STEPS = 50;
    private static final int DESK_STEPS = 10;
    /** These go past limits, and take long. */
    private static final int SEEDS_PER_FLOOD = 50;

    private static final int SEEDS_PER_LONG_SEASON = 2_000;
    private static final int AUCTIONS_OF_A_LONG_SEASON = 1_010;

    @Test
    void shouldKeepWinnersAndBillsRightThroughAnyCombinationOfCorrections() {
        List<Long> failed = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            RandomEvening evening = new RandomEvening(seed);
            try {
                play(evening, seed);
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
    }

    private static void play(RandomEvening evening, long seed) {
        RandomDesk desk = new RandomDesk(evening);
        desk.checkIn();
        desk.checkIn();
        RandomBidding sale = new RandomBidding(evening);
        for (int step = 0; step < SALE_STEPS && !sale.isOver(); step++) {
            if (seed % SEEDS_PER_FLOOD == 0 && step == SALE_STEPS / 2) {
                sale.flood();
            } else if (evening.onceIn(12)) {
                desk.play();
                sale.awaitTheRing();
            } else {
                sale.play();
            }
        }
        sale.finish();
        if (evening.onceIn(4)) {
            desk.holdSingleAuction();
        }
        for (int step = 0; step < DESK_STEPS; step++) {
            if (evening.onceIn(15)) {
                desk.eraseNames();
            }
            desk.play();
        }
        if (seed % SEEDS_PER_LONG_SEASON == 0) {
            desk.holdAuctionsWithoutBids(AUCTIONS_OF_A_LONG_SEASON);
        }
    }
}

package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.EventOnFolders.Desk;
import org.gavel.node.runtime.storage.FolderCheck;
import org.gavel.node.runtime.storage.FolderHarm;
import org.gavel.node.runtime.storage.FolderHarm.Harm;
import org.gavel.node.runtime.storage.FolderHarm.Target;
import org.gavel.node.runtime.storage.FolderTools;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.wire.ClusterListing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Harms each file of a computer's real folder in each way, in events of one, two and three computers. The event must
 * work again, and may lose only what the organiser was warned of.
 */
@Tag("release")
class HarmedFoldersTest {
    private static final String SALE = "lamp-1";
    private static final long EARLIER_CENTS = 100_000;
    private static final long LATEST_CENTS = 150_000;
    private static final List<Protection.Kind> SETTLED =
            List.of(Protection.Kind.ONLY_HERE, Protection.Kind.TWO_COMPUTERS, Protection.Kind.PROTECTED);

    @TempDir
    Path home;

    private EventOnFolders event;
    private final List<Desk> desks = new ArrayList<>();
    private Ledger acknowledged;

    static Stream<Arguments> harms() {
        return Stream.of(Target.values())
                .flatMap(target -> Stream.of(Harm.values()).map(harm -> Arguments.of(target, harm)));
    }

    @AfterEach
    void stop() {
        event.close();
    }

    /** Copies the first computer's folder, takes a bid and a payment, stops all computers, and harms that folder. */
    private Desk prepare(int computers, Target target, Harm harm) throws IOException {
        event = new EventOnFolders(home);
        while (desks.size() < computers) {
            desks.add(event.add());
        }
        AuctionHouse house = event.client("robin");
        event.answer(house.start(StartRequest.of("lamp", 3_600_000)));
        awaitSettled();
        assertAccepted(SALE, EARLIER_CENTS);
        Desk harmed = desks.get(0);
        Path earlier = home.resolve("earlier");
        harmed.stop();
        FolderTools.copy(harmed.folder.nodeData(), earlier);
        harmed.start();
        awaitSettled();

        assertAccepted(SALE, LATEST_CENTS);
        Ledger ledger = event.answer(house.ledger());
        ledger = event.answer(house.record(ledger.changes().name(47, "Noa"), ""));
        event.answer(house.record(ledger.changes().charge(ledger.guest("47"), "Raffle", 1_000, "€"), ""));
        acknowledged = event.answer(house.checkout("47", PaymentMethod.CASH));
        awaitSettled();
        desks.forEach(Desk::stop);
        FolderHarm.apply(target, harm, harmed.folder.nodeData(), earlier);
        return harmed;
    }

    private void awaitSettled() {
        event.await("all computers are connected", () -> {
            EventHealth health = desks.get(0).health();
            return health.protection().kind() == SETTLED.get(desks.size() - 1)
                    && health.computers().size() == desks.size()
                    && health.computers().stream().allMatch(EventHealth.Row::connected);
        });
    }

    private void assertAccepted(String sale, long cents) {
        assertThat(event.answer(event.client("guest " + cents).bid(sale, cents, null))
                        .accepted())
                .isTrue();
    }

    private boolean hasLatestBid() {
        return event.answer(event.client("").status()).auctions().stream()
                .anyMatch(sale -> sale.bidding().bids() == 2 && sale.bidding().priceCents() == LATEST_CENTS);
    }

    private boolean hasWholeLedger() {
        return event.answer(event.client("").ledger()).entries().equals(acknowledged.entries());
    }

    private void resume(Desk harmed) {
        DamagedEvent.requireResumable(
                harmed.folder, List.of(new ClusterListing(harmed.folder.name(), 1, 1, true, true, "Fair")), false);
        desks.forEach(Desk::start);
    }

    private void assertRefilled(Desk harmed) {
        awaitSettled();
        assertThat(hasLatestBid()).isTrue();
        assertThat(hasWholeLedger()).isTrue();
        event.await("the folder is trusted again", () -> isTrusted(harmed));
    }

    private static boolean isTrusted(Desk desk) {
        try {
            return FolderCheck.of(desk.folder.nodeData(), "").isTrusted();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("harms")
    void shouldRefillOneOfThreeComputersSoThatAnotherMayFail(Target target, Harm harm) throws IOException {
        Desk harmed = prepare(3, target, harm);
        resume(harmed);
        assertRefilled(harmed);

        desks.get(1).stop();

        assertAccepted(SALE, 2 * LATEST_CENTS);
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("harms")
    void shouldRefillOneOfTwoComputersSoThatItCanContinueAlone(Target target, Harm harm) throws IOException {
        Desk harmed = prepare(2, target, harm);
        resume(harmed);
        if (target == Target.NODE_JSON && harm != Harm.OUTDATED) {
            harmed.continueAsOffered(); // The node has a new ID, and the other one alone is no majority.
        }
        assertRefilled(harmed);

        desks.remove(1).stop();
        harmed.continueAsOffered();
        awaitSettled();

        assertThat(hasLatestBid()).isTrue();
        assertThat(hasWholeLedger()).isTrue();
        assertAccepted(SALE, 2 * LATEST_CENTS);
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("harms")
    void shouldLoseOnlyWhatALoneComputerHasWarnedOf(Target target, Harm harm) throws IOException {
        Desk harmed = prepare(1, target, harm);

        EventException refusal = catchThrowableOfType(
                EventException.class, () -> DamagedEvent.requireResumable(harmed.folder, List.of(), false));
        harmed.start();
        if (refusal != null) {
            assertThat(refusal.kind()).isEqualTo(EventException.Kind.DAMAGED);
            harmed.salvage();
        }
        awaitSettled();

        if (!hasLatestBid()) {
            assertThat(target).isEqualTo(Target.AUCTION_LOG);
            assertThat(refusal)
                    .hasMessageFindingMatch("is lost, with its lots and bids|later bids and changes may be lost");
        }
        if (!hasWholeLedger()) {
            assertThat(target).isEqualTo(Target.RING_LOG);
            assertThat(refusal).hasMessageContaining("Later guests, payments");
        }
        harmed.stop();
        assertThat(DamagedEvent.find(harmed.folder)).isEmpty();
        harmed.start();
        awaitSettled();
        if (target == Target.AUCTION_LOG) {
            StartRequest another = StartRequest.of("globe", 3_600_000);
            assertAccepted(event.answer(event.client("robin").start(another)).auctionId(), 2 * LATEST_CENTS);
        } else {
            assertAccepted(SALE, 2 * LATEST_CENTS);
        }
    }
}

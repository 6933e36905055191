package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.event.SimulatedEvent.Laptop;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes backups of simulated events, and continues each on another computer. */
@Tag("ci")
class EventBackupTest {
    private static final String PROTECTED = "Protected: any one computer may fail";
    private static final long HOUR_MS = 3_600_000;
    private static final SaleTerms SILENT = new SaleTerms(SaleWay.SILENT, HOUR_MS, 0, 0, 0, "€", Steps.USUAL);
    private static final long TICKET_CENTS = 5_00;
    private static final String CLOCK = "1";
    private static final String TICKETS = "2";

    /** The clock has a reserve of 50. */
    private static final List<SaleLot> LOTS = List.of(
            SaleLot.takingBids(CLOCK, LotTexts.of("Clock", ""), 10_00, 1_00, 50_00, 0),
            SaleLot.atFixedPrice(TICKETS, LotTexts.of("Ticket", ""), TICKET_CENTS, 0));

    private SimulatedEvent event;

    private static String prepare(AuctionHouse clerk, String name, List<SaleLot> lots) {
        String sale = clerk.startSale(SaleRequest.of(name, name, SILENT)).join().auctionId();
        accept(clerk, sale, SaleWord.lots(lots));
        return sale;
    }

    private static String begin(AuctionHouse clerk, String name) {
        String sale = prepare(clerk, name, LOTS);
        accept(clerk, sale, SaleWord.begin());
        return sale;
    }

    private static void accept(AuctionHouse house, String sale, SaleWord word) {
        assertThat(house.say(sale, word).join()).matches(result -> result.accepted());
    }

    private static CompletableFuture<EventSnapshot> backUp(Laptop laptop) {
        return laptop.concurrentClient("").eventSnapshot();
    }

    /** Replaces the event with one that continues the backup, and returns its only computer. */
    private Laptop restore(RestorableEvent backup, long seed, ComputerRole role) {
        event = new SimulatedEvent(-seed);
        World world = event.world;
        world.letNodesBootstrap(false);
        // The first processes only stand for the program that writes the data folder, and never run as nodes.
        world.startLagMs(HOUR_MS);
        world.onStart(node -> {
            if (world.nodes().isEmpty()) {
                backup.write(
                        node.host().store(),
                        node.self(),
                        new Random(seed)::nextLong,
                        () -> world.in(0, () -> {
                            world.startLagMs(0);
                            world.nodes().forEach(SimulatedNode::powerOff);
                            world.nodes().forEach(stopped -> world.restart(stopped, seed % 2 == 0, true));
                        }));
            }
        });
        return event.add(role);
    }

    private Laptop restore(CompletableFuture<EventSnapshot> backup, long seed) throws MalformedException {
        return restore(new RestorableEvent(event.await(backup).join()), seed, ComputerRole.CREATING);
    }

    @Test
    void shouldContinueEverySaleAndKeepThePrintedCodes() throws MalformedException {
        event = new SimulatedEvent(1);
        Laptop home = event.add();
        AuctionHouse clerk = home.client("Robin");
        String finished = begin(clerk, "morning");
        String running = begin(clerk, "silent");
        // This list is sent in several pieces.
        String prepared = prepare(
                clerk,
                "evening",
                IntStream.rangeClosed(1, 400)
                        .mapToObj(number ->
                                SaleLot.takingBids("" + number, LotTexts.of("Lot", "é".repeat(300)), 100, 100, 0, 0))
                        .toList());
        clerk.record(clerk.ledger().join().changes().name(7, "Ada"), "").join();
        clerk.setContacts(Map.of(7, GuestContact.parse("ada@example.org"))).join();
        clerk.changeEvent(new EventChange.SetField(EventField.WIFI, "Hall")).join();
        SignIn card = clerk.addTokens(List.of(7)).join().get(0);
        accept(clerk, finished, SaleWord.bid(CLOCK, 60_00, 7));
        accept(clerk, finished, SaleWord.closeLots(""));
        accept(clerk, running, SaleWord.maximum(CLOCK, 40_00, 7));
        event.world.run(60_000);
        Ledger before = clerk.checkout("7", PaymentMethod.CARD).join();
        SaleInfo open = clerk.sale(running).join();

        Laptop spare = restore(backUp(home), 1);

        AuctionHouse desk = spare.client("Kim");
        assertThat(desk.ledger().join().bills()).isEqualTo(before.bills()).hasSize(1);
        assertThat(desk.sale(finished).join().phase()).isEqualTo(SalePhase.FINISHED);
        assertThat(desk.sale(prepared).join()).satisfies(sale -> {
            assertThat(sale.phase()).isEqualTo(SalePhase.PREPARED);
            assertThat(sale.lots()).hasSize(400);
        });
        SaleInfo continued = desk.sale(running).join();
        assertThat(continued.leftMs(continued.lot(CLOCK)))
                .isBetween(open.leftMs(open.lot(CLOCK)) - 30_000, open.leftMs(open.lot(CLOCK)) + 3_000);
        assertThat(desk.contacts().join().byPaddle().get(7).email()).isEqualTo("ada@example.org");
        WebDirectory directory = desk.currentWebDirectory().join();
        assertThat(directory.event().get(EventField.WIFI)).isEqualTo("Hall");
        assertThat(directory.event().computers()).extracting(Computer::nodes).containsExactly(List.of(spare.node));
        assertThat(directory.guestOfToken(card.token())).map(WebGuest::name).contains("Ada");
        assertThat(desk.signIn(7, ShortCode.parse(card.shortCode()).orElseThrow(), "a".repeat(22))
                        .join())
                .isPresent();
        assertMaximumAndReserveHold(spare, running);

        List<Laptop> others = List.of(event.add(), event.add());
        spare.await(PROTECTED);
        spare.switchOff();
        accept(others.get(0).client("Noa"), running, SaleWord.bid(CLOCK, 70_00, 0));
        assertThat(begin(others.get(1).client("Mika"), "late")).isEqualTo("late-4");
    }

    /** Paddle 7 has a maximum of 40. */
    private static void assertMaximumAndReserveHold(Laptop laptop, String sale) {
        AuctionHouse rival = laptop.client("Rival");
        accept(rival, sale, SaleWord.bid(CLOCK, 30_00, 0));
        assertThat(rival.sale(sale).join().lot(CLOCK))
                .extracting(lot -> lot.highBidder().paddle(), LotInfo::priceCents, LotInfo::reserveMet)
                .containsExactly(7, 31_00L, false);
    }

    /** Version 0.4 saved the computer of a restored event as joining, which it still is if it has never started. */
    @ParameterizedTest
    @EnumSource(names = {"CREATING", "JOINING"})
    void shouldContinueFromFormat1(ComputerRole role) throws Exception {
        try (BackupReader file = BackupReader.open(BackupFileTest.fixture())) {
            Laptop spare = restore(file.readEvent(BackupFileTest.WORDS).event(), 2, role);

            assertThat(spare.house.ledger().join().bills())
                    .extracting(bill -> bill.guest().name() + " paid " + bill.paidCents())
                    .containsExactly("Ada paid 6000");
            assertThat(spare.house.sale("evening-3").join().phase()).isEqualTo(SalePhase.PREPARED);
            assertMaximumAndReserveHold(spare, "silent-2");
        }
    }

    /** One of these pauses falls between the freezing of the sale and that of the ring. */
    @Test
    void shouldSaveNoPaymentWithoutItsPurchaseWhereverTheBackupPauses() throws MalformedException {
        boolean interrupted = true;
        for (int datagrams = 1; interrupted; datagrams++) {
            event = new SimulatedEvent(1);
            Laptop home = event.add();
            String sale = begin(home.client("Robin"), "silent");
            CompletableFuture<EventSnapshot> backup = backUp(home);
            SimulatedHost saver =
                    event.world.clients().get(event.world.clients().size() - 1).host();
            while (saver.datagramsSent() < datagrams && !backup.isDone()) {
                event.world.step();
            }
            interrupted = !backup.isDone();
            saver.pause(2_000);
            AuctionHouse guest = home.client("Noa");
            accept(guest, sale, SaleWord.buyNow(TICKETS, TICKET_CENTS, 0));
            guest.checkout("Noa", PaymentMethod.CASH).join();
            assertThat(saver.isPaused()).isTrue();

            Ledger ledger = restore(backup, 1).house.ledger().join();

            assertThat(ledger.bills())
                    .as("after %d datagrams", datagrams)
                    .allMatch(bill -> bill.totalCents() == TICKET_CENTS);
            assertThat(ledger.warnings()).isEmpty();
        }
    }

    static IntStream seeds() {
        return IntStream.iterate(4, seed -> seed + 1)
                .limit(Integer.getInteger("gavel.backupSeeds", TestProfile.size(1, 3)));
    }

    /** Two seeds in three lose the computer of the auctioneer or the manager, just before or during the backup. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldHaveAllThatWasAcknowledgedAndNothingThatDangles(int seed) throws MalformedException {
        event = new SimulatedEvent(seed);
        Random random = new Random(seed);
        List<Laptop> laptops = List.of(event.add(), event.add(), event.add());
        String sale = begin(laptops.get(0).client("Robin"), "silent");
        laptops.get(0).await(PROTECTED);
        event.world.nodes().forEach(node -> node.host().storeDelay(random.nextInt(40)));
        Crowd crowd = new Crowd(laptops.get(0), sale, random);
        IntStream.range(0, 3).forEach(queue -> crowd.serveNext());
        event.world.runUntil(() -> crowd.paid.size() > 2, SimulatedEvent.PATIENCE_MS);
        event.world.run(random.nextInt(200));

        SimulatedNode leader = seed % 3 == 1 ? event.world.active(sale) : event.world.manager();
        Laptop failing = laptops.stream()
                .filter(laptop -> laptop.node.equals(leader.uid()))
                .findFirst()
                .orElseThrow();
        if (seed % 3 != 0) {
            event.world.in(random.nextInt(80), failing::switchOff);
        }
        event.world.run(20);
        List<String> bought = List.copyOf(crowd.bought);
        List<String> paid = List.copyOf(crowd.paid);
        Laptop spare = restore(backUp(laptops.get(0)), seed);

        Ledger ledger = spare.house.ledger().join();
        assertThat(paid).isNotEmpty();
        assertThat(ledger.bills()).extracting(bill -> bill.guest().name()).containsAll(bought);
        assertThat(ledger.bills().stream().filter(Bill::isPaid).map(bill -> bill.guest()
                        .name()))
                .containsAll(paid);
        assertThat(ledger.bills())
                .as("no payment lacks its purchase")
                .allMatch(bill -> bill.totalCents() == TICKET_CENTS);
        assertThat(ledger.warnings()).isEmpty();
        int newcomer = spare.house.checkIn("Newcomer", "a".repeat(22)).join().paddle();
        assertThat(ledger.guests(newcomer)).as("the holders of a new paddle").isEmpty();
        accept(spare.client("Noa"), sale, SaleWord.buyNow(TICKETS, TICKET_CENTS, 0));
    }

    /** Guests who each get a paddle, buy a ticket and pay for it. */
    private final class Crowd {
        private static final int GUESTS_MAX = 25;

        final List<String> bought = new ArrayList<>();
        final List<String> paid = new ArrayList<>();
        private final World world = event.world;
        private final Laptop laptop;
        private final String sale;
        private final Random random;
        private int arrived;

        Crowd(Laptop laptop, String sale, Random random) {
            this.laptop = laptop;
            this.sale = sale;
            this.random = random;
        }

        void serveNext() {
            String name = "Guest " + ++arrived + "x";
            AuctionHouse house = laptop.concurrentClient(name);
            house.say(sale, SaleWord.buyNow(TICKETS, TICKET_CENTS, 0))
                    .thenRun(() -> bought.add(name))
                    .thenCompose(nothing -> house.checkout(name, PaymentMethod.CASH))
                    .thenRun(() -> paid.add(name))
                    .whenComplete((nothing, failure) -> {
                        house.close();
                        if (arrived < GUESTS_MAX) {
                            world.in(random.nextInt(300), this::serveNext);
                        }
                    });
        }
    }

    @Test
    void shouldNotRepeatAPaddleThatWasGivenOutAfterTheBackup() throws MalformedException {
        event = new SimulatedEvent(1);
        Laptop home = event.add();
        CompletableFuture<EventSnapshot> backup = event.await(backUp(home));
        int lost = checkIn(home, 1);

        assertThat(checkIn(restore(backup, 1), 2)).isGreaterThan(lost);
    }

    @Test
    void shouldNotRepeatAPaddleThatOnlyComputersKnewWhichWereGivenUp() {
        event = new SimulatedEvent(1);
        Laptop stale = event.add();
        List<Laptop> others = List.of(event.add(), event.add());
        stale.await(PROTECTED);
        Computer gone = others.get(0).computer();
        stale.switchOff();
        event.world.run(15_000);
        int lost = checkIn(others.get(0), 1);
        others.forEach(Laptop::switchOff);
        stale.switchOn();
        event.world.run(15_000);

        stale.run(stale.plan(gone));

        int next = checkIn(stale, 2);
        assertThat(next).isGreaterThan(lost);
        stale.switchOff();
        stale.switchOn();
        event.world.run(15_000);
        assertThat(checkIn(stale, 3)).isEqualTo(next + 1);
    }

    @Test
    void shouldHoldASaleThatWasAboutToCloseUntilItIsResumed() throws MalformedException {
        event = new SimulatedEvent(1);
        Laptop home = event.add();
        AuctionHouse clerk = home.client("Robin");
        String sale = begin(clerk, "silent");
        String prepared = prepare(clerk, "evening", LOTS);
        accept(clerk, sale, SaleWord.moveEnd("", 120_000 - HOUR_MS));
        accept(clerk, sale, SaleWord.closeDesk());
        RestorableEvent backup = saved(home);

        backup.pauseSales();
        AuctionHouse desk = restore(backup, 1, ComputerRole.CREATING).client("Kim");
        event.world.run(180_000);

        assertThat(backup.openSales()).containsExactly(new RestorableEvent.OpenSale(sale, "silent", true, true));
        assertThat(desk.sale(sale).join().phase()).isEqualTo(SalePhase.PAUSED);
        assertThat(desk.sale(prepared).join().phase()).isEqualTo(SalePhase.PREPARED);
        accept(desk, sale, SaleWord.clerk());
        accept(desk, sale, SaleWord.resume());
        SaleInfo resumed = desk.sale(sale).join();
        assertThat(resumed.leftMs(resumed.lot(CLOCK))).isBetween(110_000L, 120_000L);
    }

    @Test
    void shouldHoldASingleAuctionUntilItIsResumed() throws MalformedException {
        event = new SimulatedEvent(1);
        Laptop home = event.add();
        String auction = home.client("Robin")
                .start(StartRequest.of("lamp", 120_000))
                .join()
                .auctionId();
        assertThat(home.client("Ada").bid(auction, 200_00, "").join().accepted())
                .isTrue();
        RestorableEvent backup = saved(home);

        backup.pauseSales();
        Laptop spare = restore(backup, 1, ComputerRole.CREATING);
        event.world.run(300_000);
        spare.switchOff();
        spare.switchOn();
        event.world.run(300_000);

        spare.client("Robin"); // The first client of a simulation has the seller's ID.
        AuctionHouse desk = spare.client("Kim");
        AuctionInfo waiting = desk.list().join().auctions().get(0);
        assertThat(waiting.status()).isEqualTo(AuctionStatus.BREAK);
        assertThat(waiting.bidding().endsInMs()).isBetween(110_000L, 120_000L);
        assertThat(desk.bid(auction, 300_00, "").join().reason()).contains("paused");
        accept(desk, auction, SaleWord.resume());
        assertThat(desk.say(auction, SaleWord.resume()).join().accepted()).isFalse();
        event.world.run(100_000);
        assertThat(desk.bid(auction, 300_00, "").join().accepted()).isTrue();
        event.world.run(30_000);
        AuctionInfo ended = desk.status().join().auctions().get(0);
        assertThat(ended.status()).isEqualTo(AuctionStatus.FINISHED);
        assertThat(ended.bidding().leader()).isEqualTo("Kim");
    }

    @Test
    void shouldNotTakeALongerLogForOneThatHasEveryPurchase() throws MalformedException {
        event = new SimulatedEvent(1);
        Laptop home = event.add();
        AuctionHouse clerk = home.client("Robin");
        String sale = begin(clerk, "silent");
        accept(clerk, sale, SaleWord.buyNow(TICKETS, TICKET_CENTS, 7));
        RestorableEvent earlier = saved(home);

        accept(clerk, sale, SaleWord.undoPurchase(TICKETS, 7));
        accept(clerk, sale, SaleWord.bid(CLOCK, 20_00, 7));

        assertThat(saved(home).continues(earlier)).isFalse();
    }

    private RestorableEvent saved(Laptop laptop) throws MalformedException {
        return new RestorableEvent(event.await(backUp(laptop)).join());
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepPaddlesBillsAndBackupsRightThroughAnyRestores(int seed) throws MalformedException {
        event = new SimulatedEvent(seed);
        Random random = new Random(seed);
        MixedEvening evening = new MixedEvening();
        evening.arrive();
        evening.save();
        for (int step = 1; step <= 60; step++) {
            switch (random.nextInt(10)) {
                case 0, 1 -> evening.arrive();
                case 2, 3, 4 -> evening.bid(random);
                case 5, 6 -> evening.buyAndPay(random);
                case 7, 8 -> evening.save();
                default -> evening.goBack(random, 100L * seed + step);
            }
            evening.assertBooks();
        }
        accept(evening.clerk, evening.sale, SaleWord.closeLots(""));
        event.world.run(60_000);
        evening.save();
    }

    /** An event on one computer, and what it should hold. */
    private final class MixedEvening {
        /** A check-in, a bid or a payment. The serial number tells equal ones in different versions apart. */
        private record Fact(int serial, int paddle, long bidCents, long paidCents) {}

        private record Backup(RestorableEvent event, Laptop source, List<Fact> facts) {}

        private final List<Backup> backups = new ArrayList<>();
        private final NavigableSet<Integer> givenOut = new TreeSet<>();
        private List<Fact> facts = new ArrayList<>();
        private Laptop laptop = event.add();
        private AuctionHouse clerk = laptop.client("Robin");
        private final String sale = begin(clerk, "silent");
        private int serial;
        private boolean restored;

        int arrive() {
            int paddle = checkIn(laptop, ++serial);
            assertThat(givenOut.add(paddle)).as("paddle %d is new", paddle).isTrue();
            facts.add(new Fact(serial, paddle, 0, 0));
            return paddle;
        }

        void bid(Random random) {
            int chosen = facts.get(random.nextInt(facts.size())).paddle();
            int paddle = chosen == highBid().paddle() ? arrive() : chosen;
            long cents = highBid().bidCents() + 10_00;
            accept(clerk, sale, SaleWord.bid(CLOCK, cents, paddle));
            facts.add(new Fact(++serial, paddle, cents, 0));
        }

        private Fact highBid() {
            return facts.stream()
                    .filter(fact -> fact.bidCents() > 0)
                    .reduce(new Fact(0, 0, 0, 0), (earlier, later) -> later);
        }

        void buyAndPay(Random random) {
            int paddle = facts.get(random.nextInt(facts.size())).paddle();
            accept(clerk, sale, SaleWord.buyNow(TICKETS, TICKET_CENTS, paddle));
            clerk.checkout(String.valueOf(paddle), PaymentMethod.CASH).join();
            facts.add(new Fact(++serial, paddle, 0, TICKET_CENTS));
        }

        void save() throws MalformedException {
            RestorableEvent now = saved(laptop);
            for (Backup earlier : backups) {
                if (!facts.containsAll(earlier.facts()) || earlier.source().equals(laptop)) {
                    assertThat(now.continues(earlier.event())).isEqualTo(facts.containsAll(earlier.facts()));
                }
                if (!earlier.facts().containsAll(facts)) {
                    assertThat(earlier.event().continues(now)).isFalse();
                }
            }
            backups.add(new Backup(now, laptop, List.copyOf(facts)));
        }

        /** The first restore is on a spare computer, and later ones find the versions that it has. */
        void goBack(Random random, long seed) throws MalformedException {
            Backup backup = backups.get(random.nextInt(backups.size()));
            RestorableEvent opened = new RestorableEvent(backup.event().snapshot());
            opened.skipPaddlesTo(restored ? givenOut.last() : 0);
            opened.pauseSales();
            laptop = restore(opened, seed, ComputerRole.CREATING);
            restored = true;
            clerk = laptop.client("Clerk " + seed);
            accept(clerk, sale, SaleWord.clerk());
            accept(clerk, sale, SaleWord.resume());
            facts = new ArrayList<>(backup.facts());
        }

        void assertBooks() {
            assertThat(clerk.sale(sale).join().lot(CLOCK).highBidder().paddle())
                    .isEqualTo(highBid().paddle());
            List<Bill> bills = clerk.ledger().join().bills();
            assertThat(bills).allMatch(bill -> bill.paidCents() == bill.totalCents());
            assertThat(bills.stream().map(Bill::paidCents))
                    .containsExactlyInAnyOrderElementsOf(facts.stream()
                            .filter(fact -> fact.paidCents() > 0)
                            .collect(Collectors.toMap(Fact::paddle, Fact::paidCents, Long::sum))
                            .values());
        }
    }

    private static int checkIn(Laptop laptop, int guest) {
        return laptop.house
                .checkIn("Guest " + guest, "a".repeat(18) + (1_000 + guest))
                .join()
                .paddle();
    }

    @Test
    void shouldSaveARestoredEventAgain() throws MalformedException {
        event = new SimulatedEvent(3);
        Laptop home = event.add();
        AuctionHouse clerk = home.client("Robin");
        String sale = begin(clerk, "silent");
        accept(clerk, sale, SaleWord.maximum(CLOCK, 40_00, 7));

        assertMaximumAndReserveHold(restore(backUp(restore(backUp(home), 3)), 4), sale);
    }

    /** The auctioneer cannot tell silent followers from ones that have elected another and take bids without it. */
    @Test
    void shouldNotTrustAnAuctioneerUntilItHasCommitted() {
        event = new SimulatedEvent(5);
        Laptop first = event.add();
        event.add();
        String sale = begin(first.client("Robin"), "silent");
        event.world.followers(sale).forEach(follower -> follower.host().stallDisk(2_000));

        CompletableFuture<EventSnapshot> backup = backUp(first);
        event.world.run(1_500);

        assertThat(backup).isNotDone();
        assertThat(event.await(backup).join().auctions()).hasSize(1);
    }

    @Test
    void shouldGiveUpWhileTheEventIsPaused() {
        event = new SimulatedEvent(5);
        Laptop first = event.add();
        begin(first.client("Robin"), "silent");
        event.add().switchOff();

        assertThatThrownBy(event.await(backUp(first))::join).hasCauseInstanceOf(NoAnswerException.class);
    }

    @Test
    void shouldRefuseAClusterThatIsNoEvent() {
        World world = new World(1).startNodes(4);
        world.run(10_000);
        SimulatedClient client = world.newClient("Robin", new Uid(1));
        CompletableFuture<EventSnapshot> backup =
                new ConfinedClient(client.host(), client.client(), "closed").eventSnapshot();
        world.runUntil(backup::isDone, SimulatedEvent.PATIENCE_MS);

        assertThatThrownBy(() -> backup.getNow(null))
                .hasCauseInstanceOf(RefusedException.class)
                .hasMessageContaining("only a hosted event");
    }
}

package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.EventSettings;
import org.gavel.node.client.PrintedAddress;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.event.SimulatedEvent.Laptop;
import org.gavel.node.server.state.directory.DirectoryState;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes a hosted event through its life on simulated computers, and checks that each sentence about it is true. */
@Tag("ci")
class HostedEventTest {
    private static final String PROTECTED = "Protected: any one computer may fail";
    private static final String WITHOUT_DESK_2 = "Desk 2 is off or unreachable: bidding is paused";
    private static final long BID_WAIT_MS = 10_000;
    private static final String ALONE = "Runs on this computer only";

    private SimulatedEvent event;
    private long priceCents = 100_000;

    private Laptop host(long seed) {
        event = new SimulatedEvent(seed);
        Laptop first = event.add();
        first.client("robin").start(StartRequest.of("lamp", 3_600_000)).join();
        return first;
    }

    /** Returns true if a new bid is accepted on top of all earlier ones. */
    private boolean takesABid(Laptop laptop) {
        priceCents += 100_000;
        CompletableFuture<Boolean> accepted = laptop.concurrentClient("bidder " + priceCents)
                .bid("lamp-1", priceCents, null)
                .handle((result, failure) -> failure == null && result.accepted());
        event.world.runUntil(accepted::isDone, BID_WAIT_MS);
        return accepted.getNow(false);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldSurviveAnyOneComputerOnceItSaysSo(int failing) {
        Laptop first = host(failing + 1);
        first.await(ALONE);
        Laptop second = event.add();
        first.await("Two computers: if either fails, bidding pauses");
        List<Laptop> laptops = List.of(first, second, event.add());
        first.await(PROTECTED);

        laptops.get(failing).switchOff();

        Laptop witness = laptops.get((failing + 1) % 3);
        assertThat(takesABid(witness)).isTrue();
        witness.await("Desk " + (failing + 1)
                + " is off or unreachable: bidding continues, but a second failure would pause it");
        laptops.get(failing).switchOn();
        witness.await(PROTECTED);
    }

    @Test
    void shouldSpeakOfTheCheckoutOnceBiddingHasEnded() {
        event = new SimulatedEvent(1);
        Laptop first = event.add();
        first.client("robin").start(StartRequest.of("lamp", 10_000)).join();
        Laptop second = event.add();
        first.await("Two computers: if either fails, the checkout pauses");
        Laptop third = event.add();
        first.await(PROTECTED);

        third.switchOff();
        second.await("Desk 3 is off or unreachable: the checkout continues, but a second failure would pause it");
    }

    @Test
    void shouldShareTheTitleAndTheCurrency() {
        host(1);
        Laptop second = event.add();

        assertThat(second.house.ledger().join().title()).isEqualTo("Fair");
        assertThat(second.profile().get(EventField.CURRENCY)).isEqualTo("€");
        assertThat(second.profile().computers()).extracting(Computer::name).containsExactly("Desk 1", "Desk 2");
    }

    @Test
    void shouldRememberAChangedTitleAndCurrency() {
        host(1);
        Laptop second = event.add();
        EventSettings before = event.await(EventSettings.read(second.house)).join();

        new EventSettings("Gala", "CHF", "", 0, "", "", ContactRequest.NONE, Locale.ENGLISH, false)
                .save(second.house, before)
                .join();
        event.world.run(2_000);
        second.update();

        assertThat(List.of(second.enrolment.title(), second.enrolment.currency()))
                .containsExactly("Gala", "CHF");
    }

    @Test
    void shouldKeepTheCurrencyOnceASingleAuctionHasABid() {
        Laptop first = host(1);
        assertThat(takesABid(first)).isTrue();
        event.world.run(3_000);
        EventSettings before = event.await(EventSettings.read(first.house)).join();
        EventSettings francs =
                new EventSettings("Gala", "CHF", "", 0, "", "", ContactRequest.NONE, Locale.ENGLISH, false);

        assertThatThrownBy(() -> francs.save(first.house, before).join()).hasMessageContaining("already has bids");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldContinueWhicheverComputerReturnsAfterASecondFailure(int returning) {
        Laptop first = host(4);
        Laptop second = event.add();
        Laptop third = event.add();
        first.await(PROTECTED);
        second.switchOff();
        event.world.run(30_000);
        third.switchOff();

        first.await("This computer reaches none of the others: bidding is paused here");
        assertThat(EventSentences.advice(first.protection())).startsWith("Resume the event on Desk 2 or Desk 3,");
        ClusterStatus status = first.house.status().join();
        assertThat(status.notice()).endsWith("switch on Desk 2 or Desk 3");
        assertThat(status.auctions().get(0).notice()).endsWith("Desk 2 and Desk 3 are missing");
        assertThat(takesABid(first)).isFalse();
        Protection atADesk = first.health(List.of(), Uid.NOBODY).protection();
        assertThat(EventSentences.of(atADesk)).isEqualTo("Desk 2 and Desk 3 are off or unreachable: bidding is paused");
        assertThat(EventSentences.advice(atADesk)).startsWith("Switch on Desk 2 and Desk 3,");

        (returning == 2 ? second : third).switchOn();
        first.await("Desk " + (5 - returning)
                + " is off or unreachable: bidding continues, but a second failure would pause it");
        assertThat(takesABid(first)).isTrue();
    }

    @Test
    void shouldLetStaffUseTheirNameOnAnyComputer() {
        host(5);
        AuctionHouse elsewhere = event.add().client("robin");

        assertThat(elsewhere.start(StartRequest.of("globe", 60_000)).join().auctionId())
                .isEqualTo("globe-2");
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 7, 8, 9})
    void shouldHandTheSaleOverWhenARunningComputerIsRemoved(long seed) {
        Laptop first = host(seed);
        Laptop second = event.add();
        assertThat(takesABid(first)).isTrue();
        ComputerRemoval removal = second.plan(first.computer());
        assertThat(removal.kind()).isEqualTo(ComputerRemoval.Kind.HAND_OVER);
        second.run(removal.forgetting(seed % 2 == 0));
        event.world.run(1_000);

        second.await("Desk 1 is handing over its copies");

        assertThat(first.handOver()).isEqualTo(ComputerRole.DESK);
        assertThat(first.enrolment.departure())
                .isEqualTo(seed % 2 == 0 ? Departure.FORGET_EVENT : Departure.DELETE_COPIES);
        assertThat(StrayCopies.removed(second.profile())).isEmpty();
        second.await(ALONE);
        assertThat(takesABid(second)).isTrue();
        event.world.run(5_000);
        assertThat(second.house.status().join().auctions().get(0).bidding().bids())
                .isEqualTo(2);
    }

    @Test
    void shouldRunUntilNoGroupCountsOnIt() {
        Laptop first = host(21);
        event.add();
        Laptop third = event.add();
        first.await(PROTECTED);
        first.run(first.plan(third.computer()));

        while (third.update() != ComputerRole.DESK) {
            assertThat(first.protection().kind()).isEqualTo(Protection.Kind.HANDING_OVER);
            assertThat(event.world.nowMs()).isLessThan(SimulatedEvent.PATIENCE_MS);
            event.world.run(100);
        }

        assertThat(first.process().inside().view().uids()).doesNotContain(third.node);
        assertThat(event.world.active("lamp-1").inside().auctionGroup().configurations())
                .noneMatch(configuration -> configuration.contains(third.node));
        assertThat(first.protection().kind()).isEqualTo(Protection.Kind.TWO_COMPUTERS);
    }

    @Test
    void shouldRefuseAHandoverThatWouldLeaveNoMajority() {
        Laptop first = host(22);
        Laptop second = event.add();
        Laptop third = event.add();
        first.await(PROTECTED);
        third.switchOff();
        event.world.run(15_000);

        assertThatThrownBy(() ->
                        Removals.plan(first.house, second.computer(), first.id).join())
                .hasMessageContaining("Switch on or remove Desk 3 first");
    }

    @Test
    void shouldAskForAComputerThatIsSwitchedOffBeforeItHasHandedOver() {
        Laptop first = host(14);
        Laptop second = event.add();
        first.run(first.plan(second.computer()));
        second.switchOff();

        assertThat(EventSentences.advice(first.await(WITHOUT_DESK_2))).startsWith("Switch on Desk 2");
    }

    @Test
    void shouldHandSeveralSalesOverToOneComputer() {
        Laptop first = host(15);
        Laptop second = event.add();
        first.client("robin").start(StartRequest.of("globe", 3_600_000)).join();
        event.world.run(5_000);
        first.run(first.plan(second.computer()));

        assertThat(second.handOver()).isEqualTo(ComputerRole.DESK);

        first.await(ALONE);
        assertThat(takesABid(first)).isTrue();
        assertThat(first.client("ada").bid("globe-2", 900_000, null).join().accepted())
                .isTrue();
    }

    @Test
    void shouldContinueWithoutAComputerThatIsPermanentlyOff() {
        Laptop first = host(10);
        Laptop second = event.add();
        Computer gone = second.computer();
        second.switchOff();
        first.await(WITHOUT_DESK_2);

        ComputerRemoval removal = first.plan(gone);
        assertThat(removal.kind()).isEqualTo(ComputerRemoval.Kind.GIVE_UP);
        first.run(removal);

        first.await(ALONE);
        assertThat(takesABid(first)).isTrue();
        second.switchOn();
        event.world.run(30_000);
        assertThat(first.process().inside().view().uids()).as("it gets no vote").containsExactly(first.node);
        assertThat(second.handOver()).as("it learns of its removal").isEqualTo(ComputerRole.DESK);
        assertThat(second.enrolment.departure()).isEqualTo(Departure.KEEP_COPIES);
        first.await(ALONE);
    }

    @Test
    void shouldContinueTheSaleFromTheSecondComputerWhenTheFirstIsLost() {
        Laptop first = host(17);
        Laptop second = event.add();
        first.await("Two computers: if either fails, bidding pauses");
        event.world.run(10_000);
        assertThat(takesABid(first)).isTrue();
        Computer gone = first.computer();
        first.switchOff();
        second.await("Desk 1 is off or unreachable: bidding is paused");

        ComputerRemoval removal = second.plan(gone);
        assertThat(Removals.consequences(removal)).contains("will continue", "has 1 bid", "2,000", "by bidder 200000");
        second.run(removal);

        assertThat(Removals.outcome(removal)).startsWith("Desk 1 was removed.").contains("has 1 bid");
        assertThat(takesABid(second)).isTrue();
        second.await(ALONE);
        event.world.run(5_000);
        assertThat(second.house.status().join().auctions().get(0).bidding().bids())
                .isEqualTo(2);
    }

    @Test
    void shouldContinueTheSaleAndNameBothComputersWhenTwoOfThreeAreLost() {
        Laptop first = host(18);
        Laptop second = event.add();
        Laptop third = event.add();
        third.await(PROTECTED);
        assertThat(takesABid(third)).isTrue();
        Computer gone = first.computer();
        first.switchOff();
        second.switchOff();
        third.await("This computer reaches none of the others: bidding is paused here");

        ComputerRemoval removal = third.plan(gone);
        String question = Removals.consequences(removal);
        third.run(removal);
        String outcome = Removals.outcome(removal);

        assertThat(outcome).startsWith("Desk 1 and Desk 2 were removed.");
        assertThat(List.of(question, outcome)).allSatisfy(text -> assertThat(text)
                .contains("Desk 1 and Desk 2", "has 1 bid")
                .doesNotContain(
                        event.world.nodes().stream().map(SimulatedNode::name).toList()));
        assertThat(takesABid(third)).isTrue();
        third.await(ALONE);
    }

    @Test
    void shouldSayThatASaleWithoutASurvivingReplicaCannotContinue() {
        Laptop first = host(19);
        Laptop second = event.add();
        Laptop third = event.add();
        first.await(PROTECTED);
        Laptop fourth = event.add();
        event.world.run(5_000);
        long sale = fourth.process().inside().auctionNumber();
        Computer gone = first.computer();
        List.of(first, second, third, fourth).forEach(Laptop::switchOff);
        fourth.process().host().loseLog(sale);
        fourth.switchOn();
        fourth.await("This computer reaches none of the others: bidding is paused here");

        ComputerRemoval removal = fourth.plan(gone);

        fourth.run(removal);
        assertThat(List.of(Removals.consequences(removal), Removals.outcome(removal)))
                .allSatisfy(text -> assertThat(text).contains("cannot continue", "bids are lost"));
        fourth.await(ALONE);
    }

    @Test
    void shouldNotPromiseThatASaleReconnectsAfterItsComputerWasForgotten() {
        Laptop first = host(17);
        Laptop second = event.add();
        event.world.run(10_000);
        first.switchOff();
        second.await("Desk 1 is off or unreachable: bidding is paused");
        AuctionHouse operator = second.concurrentClient("");
        operator.forget(first.node.toString());
        event.world.run(10_000);

        second.house.changeEvent(new EventChange.RemoveComputer(first.id)).join();

        assertThat(EventSentences.advice(second.await("Too few computers have an intact copy: bidding is paused")))
                .contains("can continue from the best copies");
        second.run(event.await(ComputerRemoval.planContinuation(second.concurrentClient(""), second.id))
                .join());
        assertThat(takesABid(second)).isTrue();
    }

    @Test
    void shouldNotSayProtectedWhilePhonesReachOnlyOneComputer() {
        List<Laptop> laptops = List.of(host(20), event.add(), event.add());
        List<String> urls = List.of("http://10.0.0.1:8080", "http://10.0.0.2:8080", "http://10.0.0.3:8080");
        for (int i = 0; i < urls.size(); i++) {
            laptops.get(i)
                    .house
                    .announceWebAddress(laptops.get(i).node, urls.get(i))
                    .join();
        }
        Laptop first = laptops.get(0);
        first.await("Not protected: phones cannot reach Desk 1, Desk 2 and Desk 3");

        assertThat(EventSentences.of(first.health(urls.subList(0, 1), first.id).protection()))
                .isEqualTo("Not protected: phones cannot reach Desk 2 and Desk 3");
        assertThat(EventSentences.of(first.health(urls.subList(0, 2), first.id).protection()))
                .isEqualTo(PROTECTED);
    }

    @Test
    void shouldLetAPreparedSaleWaitForWeeks() {
        event = new SimulatedEvent(13);
        AuctionHouse house = event.add().client("robin");
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "€", Steps.USUAL);
        house.startSale(SaleRequest.of("sale", "Live sale", terms)).join();
        event.world.run(5_000);

        assertThat(house.status().join().auctions().get(0).bidding().endsInMs())
                .isGreaterThan(TimeUnit.DAYS.toMillis(29));
    }

    private List<String> startSales(Laptop laptop, int count) {
        AuctionHouse house = laptop.client("robin");
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL);
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> house.startSale(SaleRequest.of("sale" + number, "Sale " + number, terms))
                        .join()
                        .auctionId())
                .toList();
    }

    @Test
    void shouldKeepSixSalesOnOneComputerThroughAPowerCutAndSpreadThemWhenOthersJoin() {
        event = new SimulatedEvent(16);
        Laptop first = event.add();
        List<String> sales = startSales(first, 6);
        first.switchOff();
        first.switchOn();
        first.await(ALONE);
        Laptop second = event.add();
        event.add();
        second.await(PROTECTED);

        List<NodeStatus> duties = event.world.livingNodes().stream()
                .flatMap(node -> node.status().perAuction().stream())
                .toList();
        assertThat(duties.stream()
                        .filter(duty -> duty.auction() != null && duty.auction().role() == GroupStatus.Role.SERVING)
                        .map(NodeStatus::auctionId))
                .containsExactlyInAnyOrderElementsOf(sales);

        first.switchOff();

        AuctionHouse clerk = second.client("sam");
        assertThat(sales).allSatisfy(sale -> assertThat(
                        clerk.say(sale, SaleWord.clerk()).join().accepted())
                .isTrue());
    }

    @Test
    void shouldRefuseASaleBeyondTheLimit() {
        event = new SimulatedEvent(17);
        Laptop first = event.add();
        startSales(first, DirectoryState.SHARED_AUCTIONS_MAX);

        assertThatThrownBy(() -> first.client("robin")
                        .start(StartRequest.of("globe", 60_000))
                        .join())
                .cause()
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("16 unfinished sales at a time; end or cancel one first");
    }

    @Test
    void shouldKeepItsCopiesIfItWasGivenUpInTheMiddleOfItsHandover() {
        Laptop first = host(18);
        Laptop second = event.add();
        Computer leaving = second.computer();
        first.run(first.plan(leaving).forgetting(true));
        second.update();
        second.switchOff();
        first.await(WITHOUT_DESK_2);
        first.run(first.plan(leaving));
        second.switchOn();
        event.world.run(30_000);

        for (int checks = 0; checks < 100 && second.update() != ComputerRole.DESK; checks++) {
            event.world.run(2_000);
        }

        assertThat(second.enrolment.role()).isEqualTo(ComputerRole.DESK);
        assertThat(second.enrolment.departure()).isEqualTo(Departure.KEEP_COPIES);
    }

    @Test
    void shouldNameTheComputersThatAnErasureHasMissed() {
        event = new SimulatedEvent(19);
        Laptop first = event.add();
        List<Laptop> others = List.of(event.add(), event.add(), event.add());
        Computer fourth = others.get(2).computer();
        others.get(2).switchOff();
        event.world.run(20_000);
        first.run(first.plan(fourth));
        others.get(0).switchOff();
        event.world.run(20_000);

        assertThat(event.add().computer().name()).isEqualTo("Desk 5");
        StrayCopies missed = StrayCopies.after(first.house.eraseNames().join(), first.profile());

        assertThat(EventSentences.of(missed))
                .containsExactly(
                        "Gavel did not reach Desk 2. Resume the event there, and erase the names again.",
                        "Gavel cannot reach Desk 4, which was removed while off. Delete the event there, unless you have done so.");
    }

    @Test
    void shouldKeepTheOnlyComputer() {
        Laptop first = host(11);

        assertThatThrownBy(() ->
                        Removals.plan(first.house, first.computer(), first.id).join())
                .hasMessageContaining("only computer");
        assertThatThrownBy(() -> first.house
                        .changeEvent(
                                new EventChange.RemoveComputer(first.computer().id()))
                        .join())
                .hasMessageContaining("only computer");
    }

    @Test
    void shouldNameABlockedComputerAndAnOutdatedPrintedAddress() {
        Laptop first = host(12);
        Laptop second = event.add();
        first.house.announceWebAddress(first.node, "http://10.0.0.1:8080").join();
        second.house.announceWebAddress(second.node, "http://10.0.0.2:8080").join();
        PrintedAddress.record(first.house, new WebLinks("http://10.0.0.1:8080", ""))
                .join();
        List<String> both = List.of("http://10.0.0.1:8080", "http://10.0.0.2:8080");
        assertThat(problems(first, both)).isEmpty();

        assertThat(problems(first, both.subList(0, 1)))
                .singleElement()
                .asString()
                .startsWith("Phones cannot reach Desk 2.")
                .contains("Windows Security");

        first.house.announceWebAddress(first.node, "http://10.9.9.1:8080").join();
        assertThat(problems(first, List.of("http://10.9.9.1:8080", "http://10.0.0.2:8080")))
                .singleElement()
                .asString()
                .contains("printed cards", "10.0.0.1:8080");
    }

    private static List<String> problems(Laptop laptop, List<String> living) {
        return laptop.health(living, laptop.id).problems().stream()
                .map(EventSentences::of)
                .toList();
    }

    @Test
    void shouldAdviseOnComputersAndNotOnNodes() {
        Laptop first = host(1);
        event.add();
        first.await("Two computers: if either fails, bidding pauses");

        assertThat(first.house.status().join().machineRisks()).hasSize(2).allSatisfy(risk -> assertThat(risk.remedy())
                .contains("join the event")
                .doesNotContain("node"));
    }
}

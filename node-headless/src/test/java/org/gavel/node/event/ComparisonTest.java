package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Protection;
import org.gavel.node.server.recovery.Difference;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.AmountNotation;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the folder of a computer that was given up with the event that has continued without it. */
class ComparisonTest {
    @TempDir
    Path home;

    private static void charge(EventOnFolders event, String reason) {
        AuctionHouse house = event.client("robin");
        Ledger ledger = event.answer(house.ledger());
        event.answer(house.record(ledger.changes().charge(ledger.guest("47"), reason, 1_000, "€"), ""));
    }

    private static Collection<String> sentences(EventOnFolders event, EventFolder folder)
            throws IOException, MalformedException {
        Difference difference = new Difference(
                Comparison.unusedLogs(folder), event.answer(event.client("").eventSnapshot()));
        return Comparison.describe(difference, event.answer(event.client("").ledger()), AmountNotation.TERMINAL)
                .values();
    }

    @Test
    void shouldMarkOnlyTheMissingEntriesThatMayHaveBeenEnteredAgain() throws IOException, MalformedException {
        try (EventOnFolders event = new EventOnFolders(home)) {
            List<EventOnFolders.Desk> desks = List.of(event.add(), event.add(), event.add());
            AuctionHouse house = event.client("robin");
            event.answer(house.record(event.answer(house.ledger()).changes().name(47, "Noa"), ""));
            charge(event, "Cake");
            EventOnFolders.Desk stale = desks.get(2);
            event.await(
                    "the event is protected", () -> stale.health().protection().kind() == Protection.Kind.PROTECTED);
            stale.stop();
            charge(event, "Cake");
            charge(event, "Raffle");
            charge(event, "Raffle");
            desks.forEach(EventOnFolders.Desk::stop);
            stale.start();
            stale.continueAsOffered();
            charge(event, "Raffle");
            EventFolder givenUp = desks.get(0).folder;
            givenUp.write(givenUp.read().withRole(ComputerRole.DESK));

            assertThat(sentences(event, givenUp))
                    .satisfiesExactly(
                            cake -> assertThat(cake).contains("Cake").doesNotContain(Comparison.REPEATED),
                            raffle -> assertThat(raffle).contains("Raffle").endsWith(Comparison.REPEATED),
                            second -> assertThat(second).contains("Raffle").doesNotContain(Comparison.REPEATED));
        }
    }

    /** The new node remembers no erasure, and has also set an empty log aside, from its attempt to return. */
    @Test
    void shouldKeepWhatOnlyARejoiningComputerHasDespiteAnEarlierErasure() throws IOException, MalformedException {
        try (EventOnFolders event = new EventOnFolders(home)) {
            List<EventOnFolders.Desk> desks = List.of(event.add(), event.add());
            EventOnFolders.Desk stale = event.add();
            AuctionHouse house = event.client("robin");
            event.answer(house.eraseNames());
            event.answer(house.record(event.answer(house.ledger()).changes().name(47, "Noa"), ""));
            event.await(
                    "the event is protected", () -> stale.health().protection().kind() == Protection.Kind.PROTECTED);
            stale.stop();
            charge(event, "Raffle");
            desks.forEach(EventOnFolders.Desk::stop);
            stale.start();
            stale.continueAsOffered();
            EventFolder givenUp = desks.get(0).folder;
            desks.get(0).start();
            event.await("it has left", () -> givenUp.read().role() == ComputerRole.DESK);
            desks.get(0).stop();

            givenUp.forgetNodeIdentity();
            givenUp.write(givenUp.read().asNewDesk().withRole(ComputerRole.JOINING));
            event.resume(givenUp);
            event.await("it has rejoined", () -> stale.health().protection().kind() == Protection.Kind.TWO_COMPUTERS);
            event.run(10_000);

            assertThat(sentences(event, givenUp)).singleElement().asString().contains("Raffle");
            assertThat(LocalCopy.beforeRemoval(givenUp).isRingWhole()).isTrue();
        }
    }
}

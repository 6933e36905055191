package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Protection;
import org.gavel.node.server.recovery.Difference;
import org.gavel.protocol.ledger.Ledger;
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
            desks.forEach(EventOnFolders.Desk::stop);
            stale.start();
            stale.continueAsOffered();
            charge(event, "Raffle");
            EventFolder givenUp = desks.get(0).folder;
            givenUp.write(givenUp.read().withRole(ComputerRole.DESK));

            Difference difference = new Difference(
                    Comparison.unusedLogs(givenUp),
                    event.answer(event.client("").eventSnapshot()));

            assertThat(Comparison.describe(
                                    difference, event.answer(event.client("").ledger()))
                            .values())
                    .satisfiesExactly(
                            cake -> assertThat(cake).contains("Cake").doesNotContain(Comparison.REPEATED),
                            raffle -> assertThat(raffle).contains("Raffle").endsWith(Comparison.REPEATED));
        }
    }
}

package org.gavel.node.server.auction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Test;

/** Tests the copy of a paused auction's state that includes its uncommitted entries. */
class StatePreviewTest {
    private final AuctionMachine committed = new AuctionMachine();
    private final StatePreview preview = new StatePreview(committed);
    private final List<LogEntry> log = new ArrayList<>();
    private int committedIndex;
    private int applied;

    StatePreviewTest() {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 60_000, 0, 0, 0, "EUR", Steps.USUAL);
        append(
                Uid.NOBODY,
                AuctionCommand.open(new AuctionTerms(
                        "fair-1", Item.ofSale("fair", "Fair", terms), new Uid(9), "Clara", 60_000, 0)));
        commit();
    }

    @Test
    void shouldApplyEachEntryOnceWhileTheLogGrows() {
        join(1);
        assertThat(guests()).containsExactly(1);
        assertThat(guests()).containsExactly(1);
        join(2);

        assertThat(guests()).containsExactly(1, 2);
        assertThat(applied).isEqualTo(2);
        assertThat(committed.state().participant(new Uid(1))).isEmpty();
    }

    @Test
    void shouldForgetEntriesThatANewLeaderHasReplacedOrRemoved() {
        join(1);
        join(2);
        guests();
        log.remove(2);
        join(3);
        assertThat(guests()).containsExactly(1, 3);
        log.remove(2);
        assertThat(guests()).containsExactly(1);
    }

    @Test
    void shouldStartAgainOnceTheCommittedStateHasOvertakenIt() {
        join(1);
        guests();
        join(2);
        commit();
        join(3);

        assertThat(guests()).containsExactly(1, 2, 3);
        assertThat(applied).isEqualTo(2);
    }

    private List<Integer> guests() {
        AuctionState state =
                preview.after(committedIndex, log.size(), index -> log.get((int) index - 1), outcome -> applied++);
        return IntStream.rangeClosed(1, 3)
                .filter(guest -> state.participant(new Uid(guest)).isPresent())
                .boxed()
                .toList();
    }

    private void join(int guest) {
        append(new Uid(guest), Attendance.join("Guest " + guest));
    }

    private void append(Uid client, byte[] command) {
        long previous = log.isEmpty() ? 0 : log.get(log.size() - 1).checksum();
        log.add(LogEntry.create(previous, 1, log.size() + 1, 0, LogEntry.Kind.COMMAND, client, 1, 1, 1, command));
    }

    private void commit() {
        log.subList(committedIndex, log.size()).forEach(committed::apply);
        committedIndex = log.size();
    }
}

package org.gavel.desktop.screens.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.event.UnusedLogs;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.SavedEvent;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.ClusterListing;
import org.junit.jupiter.api.Test;

/** Checks what the start screen offers for the event of another computer with the same home folder. */
class StartRowTest {
    private static final EventNetwork NETWORK = new EventNetwork("lan", 45_454, List.of());
    private static final EventAccess.Elsewhere COPY = new EventAccess.Elsewhere(
            new KnownEvent(
                    new SavedEvent("fair-2345", "Fair", "€", ComputerRole.MEMBER, new Uid(1), NETWORK, 0, 0),
                    Phrase.parse("amber kite lemon otter wire"),
                    "lan",
                    false,
                    List.of(),
                    List.of(),
                    UnusedLogs.NONE),
            "another computer (pc-12)");

    private static List<StartRow> rows(FoundCluster... found) {
        return StartRow.of(List.of(), List.of(found), List.of(COPY), LocalDate.EPOCH);
    }

    @Test
    void shouldOfferOnlyToJoinWhileTheEventAnswers() {
        assertThat(rows(new FoundCluster(new ClusterListing("fair-2345", 1, 1, true, true, "Fair"), "lan")))
                .extracting(StartRow::verb)
                .containsExactly("Join");
    }

    @Test
    void shouldNameTheOtherComputerInPlaceOfResuming() {
        assertThat(rows()).singleElement().satisfies(row -> {
            assertThat(row.description()).contains("pc-12");
            assertThat(row.verb()).isNotEqualTo("Resume");
        });
    }
}

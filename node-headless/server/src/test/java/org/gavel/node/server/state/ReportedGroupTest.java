package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Whom the ring names for an auction once its active has reported whom it counts: never more than one active and three followers. */
class ReportedGroupTest {
    private final RingLab lab = RingLab.of(9);

    @Test
    void shouldNotNameThoseAgainWhomTheRingHasReplacedThoughTheActiveCountsThemStill() {
        claimed();
        lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(4, 5, 6, 7)));
        lab.say(new DirectoryCommand.Activated("lamp-1", 2, new Uid(5), uids(2, 3, 4, 5, 6, 7)));

        assertThat(named()).containsExactlyInAnyOrderElementsOf(RingLab.nodes(4, 5, 6, 7));
    }

    @Test
    void shouldNameAnActiveWhosePlaceWasGivenAwayInsteadOfOneThatIsOnlyToCome() {
        claimed();
        lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(6, 2, 3, 4)));
        lab.say(new DirectoryCommand.Activated("lamp-1", 2, new Uid(5), uids(2, 3, 4, 5)));

        assertThat(named()).containsExactlyInAnyOrderElementsOf(RingLab.nodes(2, 3, 4, 5));
        assertThat(lab.state.duties().auctionOf(new Uid(6))).as("free for others").isEmpty();
    }

    @Test
    void shouldTakeReportsOfNewerEpochsOnly() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 3, new Uid(5), List.of())).state()).isEqualTo("running");
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 2, new Uid(4), List.of())).reason()).contains("epoch 2");
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 3, new Uid(4), List.of())).accepted()).isFalse();
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 3, new Uid(5), List.of())).accepted()).as("said again").isTrue();
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 4, new Uid(4), List.of())).accepted()).isTrue();
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 5, new Uid(7), List.of())).reason()).contains("not a member of");
        assertThat(lab.state.directory().auction("lamp-1").orElseThrow().group().active()).isEqualTo(new Uid(4));
    }

    @Test
    void shouldReserveAReplacementUntilTheActiveNamesIt() {
        claimed();
        assertThat(lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(3, 4, 5, 6))).accepted()).isTrue();
        assertThat(lab.dutyOf(new Uid(6))).isEqualTo(Duty.FOLLOWER);
        assertThat(lab.dutyOf(new Uid(2))).as("left out").isEqualTo(Duty.IDLE);
        List<Uid> old = List.of(new Uid(5), new Uid(4), new Uid(3));
        lab.say(new DirectoryCommand.Activated("lamp-1", 1, new Uid(5), old));
        assertThat(lab.dutyOf(new Uid(6))).as("a report from before the reservation does not free it").isEqualTo(Duty.FOLLOWER);
        lab.say(new DirectoryCommand.Activated("lamp-1", 1, new Uid(5), List.of(new Uid(5), new Uid(4), new Uid(3), new Uid(6))));
        lab.say(new DirectoryCommand.Activated("lamp-1", 1, new Uid(5), old));
        assertThat(lab.dutyOf(new Uid(6))).as("named once, then left out by its active").isEqualTo(Duty.IDLE);
    }

    @Test
    void shouldAcknowledgeAnActiveThatWasBeingReplacedWhenItsGroupElectedIt() {
        claimed();
        lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(2, 3, 5, 6)));
        List<Uid> group = List.of(new Uid(2), new Uid(3), new Uid(4));
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 2, new Uid(4), group)).accepted()).as("left out, and elected meanwhile").isTrue();
        assertThat(lab.dutyOf(new Uid(4))).isEqualTo(Duty.ACTIVE);
        assertThat(lab.dutyOf(new Uid(6))).as("still on its way in").isEqualTo(Duty.FOLLOWER);
        lab.say(RingLab.claim("globe", "r2", 7, 8, 9));
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 3, new Uid(7), List.of(new Uid(7)))).reason()).contains("globe-2");
    }

    private void claimed() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        lab.say(new DirectoryCommand.Activated("lamp-1", 1, new Uid(5), List.of()));
    }

    private List<NodeRef> named() {
        return lab.state.directory().auction("lamp-1").orElseThrow().group().members();
    }

    private static List<Uid> uids(int... uids) {
        return IntStream.of(uids).mapToObj(Uid::new).toList();
    }
}

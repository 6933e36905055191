package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.access.OwnedNames;
import org.gavel.node.server.state.access.OwnedNames.Owner;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OwnedNamesOfRingTest {
    private final RingState state = new RingState();
    private int requests;

    private RingOutcome claim(String name, long uid, String key, boolean moved) {
        return state.apply(
                new AccessCommand.Name("r" + requests++, false, moved, new Owner(name, new Uid(uid), key)).toBytes());
    }

    @Test
    void shouldGiveANameToTheFirstKeyAndKeepItInEverySnapshot() throws MalformedException {
        assertThat(claim("Anna", 1, "laptop", false).accepted()).isTrue();
        assertThat(claim("Anna B", 1, "laptop", false).accepted())
                .as("one person, two names")
                .isTrue();
        RingState restored = new RingState();
        restored.restore(state.snapshot());
        for (RingState ring : new RingState[] {state, restored}) {
            assertThat(ring.access().people().isOwnedByOther("ANNA", "phone")).isTrue();
            assertThat(ring.access().people().isOwnedByOther(new Uid(1), "phone"))
                    .isTrue();
            assertThat(ring.access().machines().of("anna"))
                    .as("node names are separate from people's names")
                    .isNull();
        }
        assertThat(claim("anna", 2, "phone", false).reason()).contains("another machine");
        assertThat(claim("bert", 1, "phone", false).reason()).contains("copied");
        assertThat(claim("anna", 2, "phone", true).accepted()).isTrue();
        assertThat(state.access().people().isOwnedByOther("anna", "laptop")).isTrue();
        assertThat(state.access().people().isOwnedByOther("anna b", "laptop"))
                .as("the second name was not moved")
                .isFalse();
    }

    /** A user who arrives after the limit is reached can still bid, and no existing name loses its owner. */
    @Tag("ci")
    @Test
    void shouldAdmitUsersWithoutRecordingTheirNamesAtTheLimit() {
        for (int i = 0; i <= OwnedNames.NAMES_MAX; i++) {
            assertThat(claim("bidder " + i, i + 1, "key " + i, false).accepted())
                    .isTrue();
        }
        assertThat(state.access().people().of("bidder 0").key()).isEqualTo("key 0");
        assertThat(state.access().people().of("bidder " + OwnedNames.NAMES_MAX)).isNull();
    }

    @Test
    void shouldLeaveTwoStoredSpellingsWithTheirOwners() {
        List<OwnedNames.Owner> stored = List.of(
                new OwnedNames.Owner("O'X", new Uid(1), "laptop"), new OwnedNames.Owner("O’X", new Uid(2), "phone"));
        OwnedNames names = new OwnedNames();
        names.replaceAll(stored);

        assertThat(stored)
                .allMatch(owner -> names.isKnown(owner) && names.refusal(owner).isEmpty());
    }
}

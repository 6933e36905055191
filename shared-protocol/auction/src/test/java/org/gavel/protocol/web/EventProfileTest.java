package org.gavel.protocol.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

/** Tests the rules for an event's computers. */
class EventProfileTest {
    private static EventChange add(long id) {
        return new EventChange.PutComputer(
                new Uid(id), Computer.Platform.MACOS, List.of(new Uid(100 + id)), Departure.NONE);
    }

    @Test
    void shouldGiveEachComputerTheFirstFreeNameAndKeepIt() {
        EventProfile profile = EventProfile.NONE
                .with(add(1))
                .with(add(2))
                .with(add(3))
                .with(new EventChange.RenameComputer(new Uid(3), " Stage "))
                .with(new EventChange.RemoveComputer(new Uid(1)))
                .with(add(4))
                .with(add(3));

        assertThat(profile.computers()).extracting(Computer::name).containsExactly("Desk 2", "Stage", "Desk 1");
        assertThatThrownBy(() -> profile.with(new EventChange.RenameComputer(new Uid(2), "stage")))
                .hasMessageContaining("choose another name");
    }

    @Test
    void shouldRecogniseAComputerByItsNodesAndLetOneLeaveAtATime() {
        EventProfile profile = EventProfile.NONE
                .with(add(1))
                .with(add(2))
                .with(new EventChange.PutComputer(
                        new Uid(9), Computer.Platform.MACOS, List.of(new Uid(101)), Departure.KEEP_COPIES));

        assertThat(profile.computers()).extracting(Computer::id).containsExactly(new Uid(9), new Uid(2));
        assertThatThrownBy(() -> profile.with(profile.computers().get(1).depart(Departure.KEEP_COPIES)))
                .hasMessageContaining("Desk 1 is still handing over");
    }

    @Test
    void shouldRefuseComputersBeyondTheLimit() {
        EventProfile profile = EventProfile.NONE;
        for (int id = 1; id <= EventProfile.COMPUTERS_MAX; id++) {
            profile = profile.with(add(id));
        }
        EventProfile full = profile;

        assertThat(full.with(add(1))).isEqualTo(full);
        assertThatThrownBy(() -> full.with(add(99))).hasMessageContaining("only as a desk");
    }

    @Test
    void shouldReadWhatItWrites() throws MalformedException {
        List<EventChange> changes = List.of(
                add(1),
                add(2),
                new EventChange.SetField(EventField.WIFI, "Hall \"Guests\""),
                new EventChange.RenameComputer(new Uid(2), "Bühne"),
                new EventChange.RemoveComputer(new Uid(1)));
        EventProfile profile = EventProfile.NONE;
        for (EventChange change : changes) {
            assertThat(EventChange.fromJson(JsonFields.of(change.toJson(), "the change")))
                    .isEqualTo(change);
            profile = profile.with(change);
        }

        assertThat(EventProfile.within(JsonFields.of(Json.object("event", profile.toJson()), "the page")))
                .isEqualTo(profile);
        assertThat(EventProfile.within(JsonFields.of(Json.object(), "the page")))
                .isEqualTo(EventProfile.NONE);
    }
}

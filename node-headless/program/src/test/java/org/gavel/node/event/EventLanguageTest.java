package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;

class EventLanguageTest {
    @Test
    void shouldTakeTheComputersLanguageOnlyForANewEvent() {
        SimulatedEvent event = new SimulatedEvent(1);
        SimulatedEvent.Laptop host = event.new Laptop(1, ComputerRole.CREATING);
        host.enrolment.createWith(Locale.GERMANY);
        event.world.run(10_000);
        assertThat(host.update()).isEqualTo(ComputerRole.MEMBER);

        // A computer that has restored a backup has the same role, and finds the event's log.
        Enrolment restoring = new Enrolment(
                host.id, Computer.Platform.WINDOWS, List.of(host.node), ComputerRole.CREATING, "Fair", "€", null);
        restoring.createWith(Locale.US);
        restoring.check(host.house).join();

        assertThat(restoring.role()).isEqualTo(ComputerRole.MEMBER);
        assertThat(host.house.currentWebDirectory().join().event().locale()).isEqualTo(Locale.GERMANY);
    }
}

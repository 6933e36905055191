package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Checks that an event keeps the port that its printed cards name. */
class WebPortsTest {
    private static SavedEvent saved(String name, int port) {
        return new SavedEvent(name, name, "", ComputerRole.MEMBER, new Uid(1), EventNetwork.DEFAULT, 0, port);
    }

    @Test
    void shouldNotGiveARehearsalThePortOfAStoppedEvent() {
        assertThat(WebPorts.choose("rehearsal", List.of(saved("gala", 8080)), port -> true))
                .isEqualTo(8081);
    }

    @Test
    void shouldKeepAnEventsPortAndAvoidThoseOfOthersWhileItIsBusy() {
        List<SavedEvent> events = List.of(saved("rehearsal", 8081), saved("gala", 8080));

        assertThat(WebPorts.choose("rehearsal", events, port -> true)).isEqualTo(8081);
        assertThat(WebPorts.choose("rehearsal", events, port -> port != 8081)).isEqualTo(8082);
        assertThat(WebPorts.choose("rehearsal", events, port -> false)).isZero();
    }

    @Test
    void shouldGiveARestoredEventThePortOfItsStoppedOriginal() {
        assertThat(WebPorts.choose("gala.restored-abcd", List.of(saved("gala", 8080)), port -> true))
                .isEqualTo(8080);
    }

    @Test
    void shouldShareThePortOfTheOldestEventOnceAllAreTaken() {
        List<SavedEvent> events = IntStream.rangeClosed(WebPorts.FIRST, WebPorts.LAST)
                .mapToObj(port -> saved("event-" + port, port))
                .toList();

        assertThat(WebPorts.choose("new", events, port -> true)).isEqualTo(WebPorts.LAST);
    }

    @Test
    void shouldKeepNoPortForADesk() {
        SavedEvent desk = saved("gala", 8080).withRole(ComputerRole.DESK);

        assertThat(WebPorts.choose("rehearsal", List.of(desk), port -> true)).isEqualTo(8080);
    }
}

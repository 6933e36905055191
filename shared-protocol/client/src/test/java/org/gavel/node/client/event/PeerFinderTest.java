package org.gavel.node.client.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks when a computer with a cable and a Wi-Fi moves its nodes. */
class PeerFinderTest {
    private static final String CABLE = "eth0";
    private static final String WIFI = "wlan0";

    private final PeerFinder finder = new PeerFinder();

    @Test
    void shouldMoveToWhereTheOthersAre() {
        assertThat(finder.move(new Networks.Survey(List.of(WIFI), List.of()))).isEmpty();
        assertThat(finder.move(new Networks.Survey(List.of(WIFI), List.of(CABLE))))
                .contains("eth0");
    }

    @Test
    void shouldNotFollowAComputerThatHasLostItsCable() {
        assertThat(finder.move(new Networks.Survey(List.of(CABLE), List.of(CABLE))))
                .isEmpty();
        assertThat(finder.move(new Networks.Survey(List.of(CABLE), List.of(WIFI))))
                .isEmpty();
    }

    @Test
    void shouldBringBackANodeThatHasRestartedOnTheOtherNetwork() {
        finder.move(new Networks.Survey(List.of(CABLE), List.of(CABLE)));

        assertThat(finder.move(new Networks.Survey(List.of(WIFI, CABLE), List.of(CABLE))))
                .contains("eth0");
    }
}

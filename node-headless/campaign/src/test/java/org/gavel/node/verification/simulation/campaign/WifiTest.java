package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Faults;
import org.junit.jupiter.api.Test;

class WifiTest {
    private static final Faults WIFI = Faults.NONE.withLoss(10).withDelayNs(2_000_000, 30_000_000);

    private static RunSpec spec(int lossPercent) {
        return new CampaignSettings(
                        3,
                        3,
                        40_000,
                        4,
                        4,
                        1,
                        1,
                        List.of(),
                        1,
                        false,
                        0,
                        0,
                        1,
                        false,
                        false,
                        Mode.FAULTS,
                        false,
                        false,
                        lossPercent)
                .spec(3);
    }

    @Test
    void shouldLastFromTheStartOfARunUntilAfterItsHealing() {
        List<Faults> seen = new ArrayList<>();
        RunResult result = Run.of(spec(10), world -> {
            world.at(1, () -> seen.add(world.faults()));
            world.at(39_000, () -> seen.add(world.faults()));
        });

        assertThat(result.failed()).as(result.sentence()).isFalse();
        assertThat(seen).containsExactly(WIFI, WIFI);
    }

    @Test
    void shouldLetFaultsMakeTheNetworkWorseButNeverBetter() {
        World world = new World(1);
        NetworkDials dials = new NetworkDials(world, 10_000, new Wifi(10));

        dials.turn(faults -> faults.withLoss(3), faults -> faults.withLoss(0), 1_000);
        assertThat(world.faults()).isEqualTo(WIFI);
        dials.turn(faults -> faults.withLoss(25), faults -> faults.withLoss(0), 1_000);
        assertThat(world.faults()).isEqualTo(WIFI.withLoss(25));
        world.run(2_000);
        assertThat(world.faults()).isEqualTo(WIFI);
    }

    @Test
    void shouldLeaveAWiredNetworkAlone() {
        assertThat(new Wifi(0).degrade(Faults.NONE)).isEqualTo(Faults.NONE);
        assertThat(spec(0).command()).doesNotContain("--wifi");
    }

    @Test
    void shouldStayInTheCommandThatRepeatsASmallerRun() {
        RunSpec smaller = spec(10).withNodes(5)
                .withAuctions(1)
                .withClients(1)
                .withDurationMs(35_000)
                .withFaults(List.of(1));

        assertThat(smaller.command()).contains(" --wifi 10 ");
    }
}

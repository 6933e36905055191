package org.gavel.node.cli.bidding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.api.Test;

class EndCommandTest {
    private final World world = new World(1);
    private final Program program = new Program();

    private int run(String line) {
        return program.run(line.split(" "));
    }

    private void startCluster() {
        program.opener = new SimulatedHouse(world.startNodes(5))::open;
    }

    private void startForTheHouse(String item) {
        world.newClient("house").client().start(new StartRequest(item, 3_600_000, null, null, null, true, null));
        world.run(3_000);
    }

    @Test
    void shouldLetOnlyTheSellerEndAnAuctionAndThenFreeItsNodes() {
        startCluster();
        run("start lamp --duration 1h --as sam");
        run("bid lamp-1 125 --as mika");
        assertThat(run("end lamp-1 --as mika")).isEqualTo(ExitCode.REFUSED);
        assertThat(program.err).last().isEqualTo("only the seller can end this auction early");

        world.active("lamp-1").kill();
        assertThat(run("end lamp-1 --as sam")).as("%s", program.err).isZero();
        assertThat(program.out).last().isEqualTo("lamp-1 has ended: sold to mika for 125.00");
        assertThat(run("bid lamp-1 200 --as tove")).isEqualTo(ExitCode.REFUSED);
        assertThat(run("end lamp-1 --as sam")).isEqualTo(ExitCode.REFUSED);
        world.run(40_000);
        assertThat(world.livingNodes())
                .allMatch(node -> node.status().auctionId().isEmpty());
        run("results --json");
        assertThat(program.out).last().asString().contains("\"priceCents\":12500");
    }

    @Test
    void shouldAskAPersonAndLetAnybodyActForTheHouse() {
        startCluster();
        startForTheHouse("lamp");
        program.interactive = true;
        program.input = "no\n";
        assertThat(run("end lamp-1 --as mika")).isEqualTo(ExitCode.REFUSED);
        program.input = "yes\n";
        assertThat(run("end lamp-1 --as mika")).isZero();
        assertThat(program.out).last().asString().startsWith("lamp-1 has ended: not sold");
    }

    @Test
    void shouldNeedAnOperatorOnlyForTheHouse() {
        String cluster = world.settings().cluster();
        ClusterKey key = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), cluster);
        List<Operators.Operator> anna =
                List.of(new Operators.Operator("anna", IdentityKey.make().open()));
        world.network().admit(Admission.to(cluster, key, new Operators(anna, IdentityKey.make()), () -> {}));
        startCluster();
        run("start lamp --duration 1h --as sam");
        assertThat(run("end lamp-1 --as sam")).as("%s", program.err).isZero();
        world.run(40_000);

        startForTheHouse("lamp");
        assertThat(run("end lamp-2 --as sam")).isEqualTo(ExitCode.REFUSED);
        assertThat(program.err).last().asString().contains("operator (anna)");
    }
}

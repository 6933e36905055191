package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.api.Test;

/** Tests that a secured cluster with an operator accepts commands from nobody else. */
class OperatorTest {
    private static final String CLUSTER = "hall";
    private static final ClusterKey CLUSTER_KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), CLUSTER);
    private static final IdentityKey ANNA = IdentityKey.make();
    private static final IdentityKey BERT = IdentityKey.make();

    private final World world = new World(7, WorldSettings.DEFAULTS.withLasting(true));
    private final List<String> said = new ArrayList<>();

    private void configureNewHosts(List<Operator> known, IdentityKey own) {
        world.network().admit(Admission.to(CLUSTER, CLUSTER_KEY, new Operators(known, own), () -> {}));
    }

    /** Starts a cluster in which only the first node is configured with the operator. */
    private void start() {
        world.traces(event -> {
            if (event.protocol().equals("operator")) {
                said.add(event.sentence());
            }
        });
        configureNewHosts(List.of(new Operator("anna", ANNA.open())), null);
        world.startNodes(1);
        world.run(1_500);
        configureNewHosts(List.of(), null);
        world.startNodes(5);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
    }

    private SimulatedClient client(String name, IdentityKey own) {
        configureNewHosts(List.of(), own);
        return world.newClient(name);
    }

    private <T> T answer(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, 30_000)).as("answered").isTrue();
        return future.join();
    }

    @Test
    void shouldObeyOnlyTheOperatorAndRecordTheCommand() {
        start();
        SimulatedNode last = world.nodes().get(5);
        for (SimulatedClient other : List.of(client("carl", null), client("bert", BERT))) {
            assertThatThrownBy(() -> answer(other.client().fault(last.name(), "kill", 0)))
                    .hasMessageContaining("only this cluster's operator (anna) may run this command");
            assertThatThrownBy(() -> answer(other.client().fault(last.name(), "shutdown", 0)))
                    .hasMessageContaining("only this cluster's operator (anna) may run this command");
            assertThatThrownBy(() -> answer(other.client().release("lamp")))
                    .hasMessageContaining("only this cluster's operator (anna) may run this command");
        }
        assertThat(last.isAlive()).isTrue();
        assertThat(said).isEmpty();
        SimulatedClient anna = client("anna", ANNA);
        assertThat(answer(anna.client().fault(last.name(), "kill", 0)).name()).isEqualTo(last.name());
        assertThat(world.runUntil(() -> !last.isAlive(), 1_000)).isTrue();
        assertThat(said)
                .as("the other nodes record it, because the killed node cannot")
                .hasSizeGreaterThanOrEqualTo(6)
                .containsOnly("anna sent the command: kill " + last.self());
        assertThat(world.runUntil(() -> loggedCommands().equals(List.of("anna: kill " + last.self())), 10_000))
                .as("logged only once")
                .isTrue();
    }

    @Test
    void shouldNotLearnOperatorsFromAClient() {
        configureNewHosts(List.of(), null);
        world.startNodes(4);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        SimulatedClient organiser = client("anna", ANNA);
        answer(organiser.client().status());

        configureNewHosts(List.of(new Operator("bert", BERT.open())), BERT);
        answer(world.newClient("bert").client().status());
        world.run(5_000);

        for (SimulatedNode node : world.nodes()) {
            assertThat(answer(organiser.client().fault(node.name(), "pause", 1)).name())
                    .isEqualTo(node.name());
        }
    }

    /** A node keeps the first operators that it learns of, so the 'operator' command asks to restart every node. */
    @Test
    void shouldObeyAnAddedOperatorOnlyAtNodesThatWereRestartedWithTheNewList() {
        start();
        SimulatedNode first = world.nodes().get(0);
        SimulatedNode other = world.nodes().get(1);
        List<Operator> both = List.of(new Operator("anna", ANNA.open()), new Operator("bert", BERT.open()));
        restartWith(both, first);
        configureNewHosts(both, BERT);
        SimulatedClient bert = world.newClient("bert");
        assertThat(answer(bert.client().fault(first.name(), "pause", 1)).name()).isEqualTo(first.name());
        assertThatThrownBy(() -> answer(bert.client().fault(other.name(), "pause", 1)))
                .hasMessageContaining("(anna)");

        restartWith(both, other);
        assertThat(answer(bert.client().fault(other.name(), "pause", 1)).name()).isEqualTo(other.name());
    }

    private void restartWith(List<Operator> operators, SimulatedNode node) {
        node.powerOff();
        configureNewHosts(operators, null);
        world.restart(node, true, true);
        world.run(10_000);
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
    }

    private List<String> loggedCommands() {
        List<ClusterStatus.Word> words =
                answer(client("bert", BERT).client().status()).words();
        return words == null
                ? List.of()
                : words.stream()
                        .map(word -> word.operator() + ": " + word.said())
                        .toList();
    }

    /** The manager that should have logged the command is killed, and finally all nodes lose power. */
    @Test
    void shouldLogWhichOperatorGaveWhichCommand() {
        start();
        SimulatedNode manager = world.manager();
        SimulatedClient anna = client("anna", ANNA);
        assertThatThrownBy(() -> answer(anna.client().release("lamp"))).hasMessageContaining("already available");
        answer(anna.client().fault(manager.name(), "kill", 0));
        List<String> all = List.of("anna: release lamp", "anna: kill " + manager.self());
        assertThat(world.runUntil(() -> world.isSettled() && loggedCommands().equals(all), 60_000))
                .isTrue();

        List.copyOf(world.nodes()).forEach(SimulatedNode::powerOff);
        configureNewHosts(List.of(new Operator("anna", ANNA.open())), null);
        List.copyOf(world.nodes()).forEach(node -> world.restart(node, true, true));
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        assertThat(loggedCommands()).isEqualTo(all);
    }

    private String prepareSale(SimulatedClient organiser) {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "", Steps.USUAL);
        String saleId = answer(organiser.client().startSale(new SaleRequest("fair", "Fair", terms, 3_600_000, "")))
                .auctionId();
        answer(organiser
                .client()
                .say(saleId, SaleWord.lots(List.of(aLot("1", "Jam").start(2_00).build()))));
        return saleId;
    }

    /** The app acts as the computer's user, without a name, until it has had a reason to ask for one. */
    @Test
    void shouldLetAClerkWhoHasGivenNoNameStartTheSale() {
        start();
        SimulatedClient anna = client("anna", ANNA);
        String saleId = prepareSale(anna);

        SimulatedClient app = world.newClient("", anna.uid());

        assertThat(answer(app.client().say(saleId, SaleWord.begin())).accepted())
                .isTrue();
    }

    /** Only the sale's nodes return from a power cut, with the sale's log and without the ring's. */
    @Test
    void shouldCheckClerksWhileTheAuctioneerIsOutsideTheRing() {
        start();
        world.startNodes(3);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        SimulatedClient anna = client("anna", ANNA);
        String saleId = prepareSale(anna);
        SimulatedClient bert = client("bert", BERT);
        answer(bert.client().say(saleId, SaleWord.bid("1", 2_00, 0)));
        SimulatedClient carl = client("carl", IdentityKey.make());
        answer(carl.join(saleId));
        assertThat(answer(anna.client().say(saleId, SaleWord.admit(carl.uid().toString())))
                        .accepted())
                .isTrue();
        world.run(2_000);
        List<SimulatedNode> ofSale = world.nodes().stream()
                .filter(node -> saleId.equals(node.inside().auctionId()))
                .toList();
        List<SimulatedNode> others =
                world.nodes().stream().filter(node -> !ofSale.contains(node)).toList();
        List.copyOf(world.nodes()).forEach(SimulatedNode::powerOff);
        configureNewHosts(List.of(new Operator("anna", ANNA.open())), null);
        ofSale.forEach(node -> node.host().loseLog(Links.RING_GROUP));
        ofSale.forEach(node -> world.restart(node, true, true));
        assertThat(world.runUntil(
                        () -> world.nodes().stream()
                                .anyMatch(
                                        node -> node.isAlive() && node.inside().isActive()),
                        30_000))
                .isTrue();

        assertThat(world.nodes()).filteredOn(SimulatedNode::isAlive).noneMatch(node -> node.inside()
                .isMember());

        assertThatThrownBy(() -> answer(bert.client().say(saleId, SaleWord.begin())))
                .hasMessageContaining("operator (anna)");
        assertThat(answer(anna.client().say(saleId, SaleWord.begin())).accepted())
                .isTrue();
        CompletableFuture<BidResult> pause = carl.client().say(saleId, SaleWord.pause());
        world.run(2_000);
        assertThat(pause)
                .as("only the ring knows whether this is the admitted clerk")
                .isNotDone();
        others.forEach(node -> world.restart(node, true, true));
        assertThat(answer(pause).accepted()).isTrue();
    }

    @Test
    void shouldLetAnOperatorAdmitADeskAfterTheSale() {
        start();
        SimulatedClient anna = client("anna", ANNA);
        String saleId = prepareSale(anna);
        answer(anna.client().say(saleId, SaleWord.end()));
        world.run(60_000);
        SimulatedClient bert = client("bert", BERT);
        SaleWord admitBert = SaleWord.admit(bert.uid().toString());
        Change title = new Change.Title("Fair");

        assertThatThrownBy(() -> answer(bert.client().record(title, "")))
                .hasMessageContaining("checkout --admit " + bert.uid());
        assertThatThrownBy(() -> answer(bert.client().say(saleId, admitBert))).hasMessageContaining("operator (anna)");
        assertThat(answer(anna.client().say(saleId, admitBert)).accepted()).isTrue();

        assertThat(answer(bert.client().record(title, "")).title()).isEqualTo("Fair");
    }
}

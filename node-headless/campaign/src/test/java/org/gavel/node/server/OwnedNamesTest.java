package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Test;

/** Tests that a name in a secured cluster belongs to the key that used it first. */
class OwnedNamesTest {
    private static final String CLUSTER = "hall";
    private static final ClusterKey CLUSTER_KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), CLUSTER);
    private static final IdentityKey HOUSE = IdentityKey.make();
    private static final IdentityKey LAPTOP = IdentityKey.make();
    private static final IdentityKey PHONE = IdentityKey.make();
    private static final String LAMP = "lamp-1";

    private final World world = new World(3);

    private void configureNewHosts(IdentityKey own, Operator... known) {
        world.network().admit(Admission.to(CLUSTER, CLUSTER_KEY, new Operators(List.of(known), own), () -> {}));
    }

    private void start(Operator... known) {
        configureNewHosts(HOUSE, known);
        world.startNodes(6);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
    }

    private SimulatedClient client(String name, IdentityKey own) {
        configureNewHosts(own);
        return world.newClient(name);
    }

    private <T> T answer(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, 30_000)).as("answered").isTrue();
        return future.join();
    }

    @Test
    void shouldKeepANameForItsFirstUserUntilItIsMoved() {
        start();
        assertThat(answer(client("sela", LAPTOP).start("lamp", 600_000)).auctionId())
                .isEqualTo(LAMP);
        assertThat(answer(client("Anna", LAPTOP).bid(LAMP, 100_000)).accepted()).isTrue();
        assertThat(answer(client("anna", LAPTOP).bid(LAMP, 110_000)).accepted())
                .as("another terminal of the same person")
                .isTrue();

        SimulatedClient other = client("ANNA", PHONE);
        List<CompletableFuture<?>> refused = List.of(
                other.bid(LAMP, 200_000),
                other.join(LAMP),
                client("anna", PHONE).start("vase", 60_000));
        assertThat(refused).allSatisfy(one -> assertThatThrownBy(() -> answer(one))
                .hasMessageContaining("belongs to someone on another machine")
                .hasMessageContaining("move-name"));
        world.manager().kill();
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        assertThatThrownBy(() -> answer(other.bid(LAMP, 200_000)))
                .as("another manager knows it")
                .hasMessageContaining("another machine");

        answer(client("clerk", LAPTOP).client().moveName("anna"));
        world.run(100);
        assertThat(answer(other.bid(LAMP, 200_000)).accepted()).isTrue();
        assertThatThrownBy(() -> answer(client("anna", LAPTOP).bid(LAMP, 300_000)))
                .hasMessageContaining("another machine");
    }

    @Test
    void shouldRefuseAnotherPersonsIdUnderANewName() {
        start();
        SimulatedClient anna = client("anna", LAPTOP);
        answer(anna.start("lamp", 600_000));
        configureNewHosts(PHONE);
        assertThatThrownBy(() -> answer(world.newClient("bert", anna.uid()).bid(LAMP, 100_000)))
                .hasMessageContaining("copied from another machine");
    }

    @Test
    void shouldRefuseToMoveANameThatNobodyHasClaimed() {
        start();
        SimulatedClient clerk = client("clerk", LAPTOP);
        assertThatThrownBy(() -> answer(clerk.client().moveName("anna")))
                .hasMessageContaining("the name 'anna' is not taken");
        answer(clerk.start("lamp", 600_000));
        assertThatThrownBy(() -> answer(clerk.client().moveName("clerk")))
                .hasMessageContaining("nobody else has asked");
    }

    /** A custom client skips the name check and submits commands directly. */
    @Test
    void shouldLogNoCommandFromAnImpersonator() {
        start(new Operator("anna", LAPTOP.open()));
        SimulatedClient anna = client("anna", LAPTOP);
        answer(anna.start("lamp", 600_000));
        answer(client("bert", LAPTOP).bid(LAMP, 100_000));
        configureNewHosts(PHONE);
        List<Message> heard = new ArrayList<>();
        SimulatedHost host = world.newHost("mallory");
        NodeRef mallory =
                new NodeRef(new Uid(0xBAD), host.wallClockMs(), host.address(), "mallory", ProcessIdentity.UNKNOWN);
        LinkLayer links = new LinkLayer(
                host, mallory, world.settings().cluster(), (from, address, group, message) -> heard.add(message));
        host.start(links);
        SimulatedNode auctioneer = world.active(LAMP);
        long group = auctioneer.inside().auctionNumber();
        long entries = auctioneer.inside().auctionGroup().committedIndex();
        submit(host, links, auctioneer, group, anna.uid(), AuctionCommand.bid(500_000, ""));
        submit(host, links, auctioneer, group, mallory.uid(), Attendance.join("Bert"));

        assertThat(heard).hasSize(2).allSatisfy(one -> assertThat(
                        ((AuctionMessage.Detached) one).code().word())
                .isEqualTo("refused"));
        assertThat(auctioneer.inside().auctionGroup().committedIndex()).isEqualTo(entries);
    }

    private void submit(
            SimulatedHost host, LinkLayer links, SimulatedNode auctioneer, long group, Uid as, byte[] command) {
        host.execute(() -> links.send(auctioneer.self(), group, new Message.Submit(as, 1, 1, 1, command)));
        world.run(300);
    }

    @Test
    void shouldLetOnlyAnOperatorRunASale() {
        start(new Operator("anna", LAPTOP.open()));
        assertThatThrownBy(() -> answer(client("bert", PHONE).say("evening-1", SaleWord.clerk())))
                .hasMessageContaining("only this cluster's operator (anna) may run this command");
    }

    @Test
    void shouldLetAnOperatorAdmitAClerkWhoIsNoOperator() {
        start(new Operator("anna", LAPTOP.open()));
        SimulatedClient anna = client("anna", LAPTOP);
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL);
        String sale = answer(anna.startSale(SaleRequest.of("evening", "Evening", terms)))
                .auctionId();
        SimulatedClient carl = client("carl", PHONE);
        answer(carl.join(sale));
        assertThatThrownBy(() -> answer(carl.say(sale, SaleWord.pause()))).hasMessageContaining("operator (anna)");

        SimulatedClient bert = client("bert", PHONE);
        answer(bert.join(sale));
        Change title = new Change.Title("Spring fair");
        assertThatThrownBy(() -> answer(bert.client().record(title, ""))).hasMessageContaining("operator (anna)");
        assertThat(answer(anna.say(sale, SaleWord.admit(bert.uid().toString()))).accepted())
                .isTrue();
        assertThat(answer(bert.say(sale, SaleWord.pause())).accepted()).isTrue();
        assertThat(answer(bert.client().record(title, "")).title()).isEqualTo("Spring fair");

        answer(anna.say(sale, SaleWord.closeDesk()));
        assertThatThrownBy(() -> answer(bert.say(sale, SaleWord.resume()))).hasMessageContaining("operator (anna)");
        assertThatThrownBy(() -> answer(bert.client().record(title, ""))).hasMessageContaining("operator (anna)");
        assertThat(answer(anna.client().record(title, "")).entries()).hasSize(2);
    }

    @Test
    void shouldLetOnlyAnOperatorEraseNames() {
        start(new Operator("anna", LAPTOP.open()));
        SimulatedClient anna = client("anna", LAPTOP);
        answer(anna.client().record(new Change.Title("Spring fair"), ""));
        assertThatThrownBy(() -> answer(client("bertram", PHONE).client().record(new Change.Title("Fair"), "")))
                .hasMessageContaining("operator (anna)");
        assertThatThrownBy(() -> answer(anna.client().moveName("bertram"))).hasMessageContaining("nobody else");
        assertThatThrownBy(() -> answer(client("bertram", PHONE).client().eraseNames()))
                .hasMessageContaining("operator (anna)");
        assertThat(world.manager().inside().ringState().snapshot()).asString().contains("bertram");

        assertThat(answer(anna.client().eraseNames()).confirmed()).hasSize(6);
        assertThat(world.manager().inside().ringState().snapshot())
                .asString()
                .doesNotContain("bertram")
                .contains("erase-names");
    }

    /** Another person sets up a new machine under the same name. */
    @Test
    void shouldKeepANodesNameForItsMachine() {
        start();
        SimulatedNode node = world.nodes().get(0);
        node.kill();
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        configureNewHosts(PHONE);
        SimulatedNode another = world.restart(node, false, false);
        assertThat(world.runUntil(() -> !another.isAlive(), 30_000)).isTrue();
        assertThat(another.refusal()).contains("belongs to a node on another machine", "--name NAME");

        answer(client("clerk", LAPTOP).client().moveName(node.name()));
        configureNewHosts(PHONE);
        SimulatedNode again = world.restart(another, false, false);
        assertThat(world.runUntil(() -> world.isSettled() && again.isAlive(), 60_000))
                .isTrue();
    }
}

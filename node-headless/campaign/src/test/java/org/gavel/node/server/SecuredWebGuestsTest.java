package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.server.state.RingState;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.requests.WebCalls;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who may change the web directory in a secured cluster with an operator. */
class SecuredWebGuestsTest {
    private static final String CLUSTER = "hall";
    private static final ClusterKey KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), CLUSTER);
    private static final IdentityKey NODES = IdentityKey.make();
    private static final IdentityKey OPERATOR = IdentityKey.make();
    private static final IdentityKey SELLER = IdentityKey.make();
    private static final Map<String, String> PICTURE = Map.of("1", "a".repeat(32));

    private final World world = new World(3);

    private void useKey(IdentityKey own) {
        Operators operators = new Operators(List.of(new Operator("olga", OPERATOR.open())), own);
        world.network().admit(Admission.to(CLUSTER, KEY, operators, () -> {}));
    }

    private SimulatedClient client(String name, IdentityKey own) {
        useKey(own);
        return world.newClient(name);
    }

    private <T> T answer(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, 30_000)).as("answered").isTrue();
        return future.join();
    }

    @Test
    void shouldLetEachRoleDoOnlyItsOwnWork() {
        useKey(NODES);
        world.startNodes(5);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        WebCalls web = client("web", NODES).client().web();
        WebCalls operator = client("olga", OPERATOR).client().web();
        SimulatedClient seller = client("sela", SELLER);
        answer(seller.start("lamp", 600_000));

        for (SimulatedNode node : world.nodes()) {
            answer(web.announce(node.uid(), "http://" + node.name() + ":80"));
        }
        assertThat(answer(web.checkIn("sela", "token-of-the-first-guest", GuestContact.NONE))
                        .paddle())
                .isEqualTo(501);
        assertThat(answer(web.currentDirectory()).urls()).hasSize(5);
        assertThat(answer(web.directory()).joinCode()).isEqualTo(JoinCode.of(KEY));
        assertThat(world.manager().inside().ringState().access().people().of("web"))
                .isNull();

        WebCalls other = seller.client().web();
        answer(other.setPictures("lamp", PICTURE));
        assertThat(List.<CompletableFuture<?>>of(
                        other.setPictures("globe", PICTURE),
                        other.block(501, true),
                        other.signOut(501),
                        other.contacts(),
                        other.setContacts(Map.of(501, GuestContact.NONE)),
                        other.shortCode(501, false, new NewTokens()),
                        web.contacts(),
                        other.addTokens(List.of(501), new NewTokens())))
                .allSatisfy(call -> assertThatThrownBy(() -> answer(call)).hasMessageContaining("operator (olga)"));
        assertThatThrownBy(() -> answer(other.announce(world.nodes().get(0).uid(), "http://elsewhere:80")))
                .hasMessageContaining("only a client with the key of");

        answer(operator.setPictures("globe", PICTURE));
        answer(operator.setContacts(Map.of(501, GuestContact.parse("sela@example.org"))));
        assertThat(answer(operator.contacts()).of(501).email()).isEqualTo("sela@example.org");
        answer(operator.block(501, true));
        assertThat(answer(operator.addTokens(List.of(501), new NewTokens()))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveAnotherBiddersViewOnlyToTheStaffAndToWebNodes(boolean isOver) throws MalformedException {
        useKey(NODES);
        world.startNodes(5);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        answer(client("sela", SELLER).start("lamp", 60_000));
        IdentityKey webKey = IdentityKey.make();
        AuctionClient web = client("web", webKey).client();
        world.startNodes(1);
        answer(web.web().announce(world.nodes().get(5).uid(), "http://web:80"));
        useKey(IdentityKey.make());
        Uid annasId = new Uid(77);
        AuctionClient anna = world.newClient("anna", annasId).client();
        assertThat(answer(anna.bid("lamp-1", 1, null)).accepted()).isFalse();
        world.run(isOver ? 90_000 : 3_000);
        HistoryQuery annasView = HistoryQuery.of("lamp-1", "").seenBy(annasId);

        for (AuctionClient allowed : List.of(anna, web, client("olga", OPERATOR).client())) {
            assertThat(answer(allowed.histories().page(annasView)).lines())
                    .anyMatch(line -> line.kind().isRefusal());
        }
        AuctionHistories rival = client("ben", IdentityKey.make()).client().histories();
        assertThatThrownBy(() -> answer(rival.page(annasView))).hasMessageContaining("only the staff and web nodes");
        assertThat(answer(rival.page(annasView.seenBy(Uid.NOBODY))).lines())
                .noneMatch(line -> line.kind().isRefusal());
        RingState restored = new RingState();
        restored.restore(world.manager().inside().ringState().snapshot());
        assertThat(restored.event().web().isWebNode(webKey.open())).isTrue();
    }

    @Test
    void shouldDeriveAJoinCodeThatForgivesTyping() {
        String code = JoinCode.of(KEY);
        assertThat(code).matches("[0-9A-HJKMNP-TV-Z]{10}");
        assertThat(JoinCode.of(ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), "other")))
                .isNotEqualTo(code);
        assertThat(JoinCode.accepts(code, code.toLowerCase(Locale.ROOT))).isTrue();
        assertThat(JoinCode.accepts("01ABC11XYZ", " oIabc-l1 xyz")).isTrue();
        assertThat(JoinCode.accepts(code, code.substring(1))).isFalse();
        assertThat(JoinCode.accepts(code, "")).isFalse();
        assertThat(JoinCode.accepts(code, null)).isFalse();
        assertThat(JoinCode.accepts(JoinCode.of(null), null)).isTrue();
    }
}

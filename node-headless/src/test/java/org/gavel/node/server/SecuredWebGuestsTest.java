package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.WebCalls;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.GuestContact;
import org.junit.jupiter.api.Test;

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
        assertThat(answer(web.checkIn("sela", "token-of-the-first-guest")).paddle())
                .isEqualTo(501);
        assertThat(answer(web.currentDirectory()).urls()).hasSize(5);
        assertThat(answer(web.directory()).joinCode()).isEqualTo(JoinCode.of(KEY));
        assertThat(world.manager().inside().ringState().people().of("web")).isNull();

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

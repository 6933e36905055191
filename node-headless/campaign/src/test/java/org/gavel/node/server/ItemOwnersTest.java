package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.requests.ItemCalls;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.api.Test;

/** Tests that an item in a cluster with operators belongs to the key that added it. */
class ItemOwnersTest {
    private static final ClusterKey CLUSTER_KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), "hall");
    private static final NewItem VASE = new NewItem(null, "Blue vase", null, 10_00, 1_00, null, null, null);
    private static final ItemEdit RENAME = new ItemEdit("Urn", null, null, null, null, false, null, false, null);

    private final World world = new World(3);

    private void configureNewHosts(IdentityKey own, Operator... known) {
        world.network().admit(Admission.to("hall", CLUSTER_KEY, new Operators(List.of(known), own), () -> {}));
    }

    private void start(Operator... known) {
        configureNewHosts(IdentityKey.make(), known);
        world.startNodes(4);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
    }

    private ItemCalls user(String name, IdentityKey key) {
        configureNewHosts(key);
        return world.newClient(name).client().items();
    }

    private <T> T answer(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, 30_000)).as("answered").isTrue();
        return future.join();
    }

    @Test
    void shouldLetOnlyTheOwnerAndOperatorsChangeAnItem() {
        IdentityKey olga = IdentityKey.make();
        IdentityKey anna = IdentityKey.make();
        start(new Operator("olga", olga.open()));
        String id = answer(user("anna", anna).add(VASE)).id();
        world.manager().kill();
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();

        ItemCalls namesake = user("anna", IdentityKey.make());
        assertThatThrownBy(() -> answer(namesake.edit(id, RENAME))).hasMessageContaining("is not yours");
        assertThatThrownBy(() -> answer(namesake.remove("lamp"))).hasMessageContaining("is not yours");
        assertThatThrownBy(() -> answer(user("nobody", null).remove("lamp"))).hasMessageContaining("no personal key");
        answer(user("anna", anna).edit(id, RENAME));
        ItemCalls operator = user("olga", olga);
        answer(operator.remove(id));
        answer(operator.remove("lamp"));
        assertThat(answer(operator.list(ItemQuery.of("urn", 10))).items()).isEmpty();
    }

    @Test
    void shouldLetAnybodyChangeAnItemWithoutOperators() {
        start();
        String id = answer(user("anna", IdentityKey.make()).add(VASE)).id();
        ItemCalls bert = user("bert", IdentityKey.make());
        answer(bert.edit(id, RENAME));
        assertThat(answer(bert.list(ItemQuery.of("urn", 10))).items()).hasSize(1);
    }
}

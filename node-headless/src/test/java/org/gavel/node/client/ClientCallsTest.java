package org.gavel.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.verification.simulation.World;
import org.junit.jupiter.api.Test;

class ClientCallsTest {
    @Test
    void shouldCarryOutEveryTypeOfCall() {
        CallTable table = ClientCalls.of(new World(1).newClient("mika").client());

        assertThat(HouseCall.class.getPermittedSubclasses()).allMatch(table::handles);
    }
}

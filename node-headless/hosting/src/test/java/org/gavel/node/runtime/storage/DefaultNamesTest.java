package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeNames;
import org.junit.jupiter.api.Test;

class DefaultNamesTest {
    @Test
    void shouldNameFourNodesOnEachOfFiftyMachinesDifferently() {
        List<String> names = new ArrayList<>();
        for (int machine = 100; machine < 150; machine++) {
            int ipv4 = Address.parse("192.168.1." + machine + ":45455").ipv4();
            for (int number = 1; number <= 4; number++) {
                names.add(NodeNames.of(NodeIdentity.randomUid(ipv4, number)));
            }
        }

        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void shouldGiveTheSuccessorOfALostNodeAnotherId() {
        assertThat(NodeIdentity.randomUid(7, 1)).isNotEqualTo(NodeIdentity.randomUid(7, 1));
    }
}

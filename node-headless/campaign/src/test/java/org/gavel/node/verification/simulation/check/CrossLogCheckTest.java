package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class CrossLogCheckTest {
    private static final String LAMP = "lamp-1";
    private static final NodeRef BIRCH = new NodeRef(new Uid(2), 1, Address.NONE, "birch", ProcessIdentity.UNKNOWN);

    private final CrossLogCheck check = new CrossLogCheck();

    @Test
    void shouldRequireAnAssignmentToTheSameAuction() {
        check.onRingCommand(new DirectoryCommand.Members(LAMP, List.of(BIRCH)), LAMP);
        check.copyMade(LAMP, BIRCH, 7);

        assertThatThrownBy(() -> check.copyMade("vase-2", BIRCH, 9))
                .hasMessageContaining("does not assign it to that auction");
    }

    @Test
    void shouldAllowRecreatingAReplicaOnlyIfItNeverReachedTheDisk() {
        check.onRingCommand(new DirectoryCommand.Members(LAMP, List.of(BIRCH)), LAMP);
        check.copyMade(LAMP, BIRCH, 7);
        check.copyMade(LAMP, BIRCH, 7);
        check.copyStored(7, BIRCH.uid());

        assertThatThrownBy(() -> check.copyMade(LAMP, BIRCH, 7)).hasMessageContaining("a second time");
    }

    @Test
    void shouldLetEachLogWaitForTheOther() {
        RingCommand settle = new DirectoryCommand.Settle(LAMP, "{\"type\":\"closed\"}", "");

        assertThatThrownBy(() -> check.opened(LAMP)).hasMessageContaining(InvariantNames.LOGS_IN_STEP);
        check.onRingCommand(new DirectoryCommand.Elect(LAMP), LAMP);
        check.opened(LAMP);
        assertThatThrownBy(() -> check.onRingCommand(settle, LAMP)).hasMessageContaining(InvariantNames.LOGS_IN_STEP);
        check.ended(LAMP);
        check.onRingCommand(settle, LAMP);
    }
}

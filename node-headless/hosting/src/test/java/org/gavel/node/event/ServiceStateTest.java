package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceStateTest {
    @ParameterizedTest
    @CsvSource({
        "CREATING, NONE, JOINING",
        "CREATING, CANNOT_SEND, NOT_ADMITTED",
        "JOINING, NONE, NOT_ADMITTED",
        "MEMBER, NONE, RUNNING"
    })
    void shouldKeepWaitingForASlowStartThatNeedsNoOtherComputer(
            ComputerRole role, NodeProblem problem, ServiceState.Phase expected) {
        assertThat(ServiceState.Phase.listening(role, 120_000, problem)).isEqualTo(expected);
    }
}

package org.gavel.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusWordsTest {
    private static String json(String phase, String role, String election, String logRole) {
        return """
                {"uid":"0000000000000001","name":"amber","incarnation":1,"phase":"%s","role":"%s","auctionId":"",\
                "view":"","epoch":0,"inm":"","caretaker":false,"election":"%s",\
                "ringLog":{"role":"%s","epoch":0,"lastIndex":0,"commitIndex":0,"tail":[]},\
                "datagramsSent":0,"datagramsResent":0,"sentAtMs":0}"""
                .formatted(phase, role, election, logRole);
    }

    @ParameterizedTest
    @CsvSource({
        "searching, idle, '', follower",
        "bound, follower, '', closed",
        "founding, idle, PARTICIPANT, candidate",
        "joining, active, IDLE, leader",
        "member, inm, DECIDED, serving"
    })
    void shouldWriteTheWordsThatItHasRead(String phase, String role, String election, String logRole)
            throws MalformedException {
        String json = json(phase, role, election, logRole);
        assertThat(TraceJson.write(MonitorJson.readStatus(json))).isEqualTo(json);
    }

    @Test
    void shouldAcceptTheWordsOfAnotherVersion() throws MalformedException {
        NodeStatus status = MonitorJson.readStatus(json("resting", "observer", "POLLING", "witness"));
        assertThat(status.phase()).isEqualTo(NodePhase.UNKNOWN);
        assertThat(status.role()).isEqualTo(Duty.IDLE);
        assertThat(status.election()).isNull();
        assertThat(status.ringLog().role()).isEqualTo(GroupStatus.Role.FOLLOWER);
    }
}

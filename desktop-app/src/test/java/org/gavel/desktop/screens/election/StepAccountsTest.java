package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.model.election.Stage;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.junit.jupiter.api.Test;

/** Tests that the votes and logs of a replayed election do not run ahead of its step. */
class StepAccountsTest {
    @Test
    void shouldShowTheNewEpochOnlyWithTheNewAuctioneer() {
        try (SteppedCluster cluster = new SteppedCluster(3, 7)) {
            String id = cluster.startAuction("lamp");
            GroupAccount before = cluster.presented().accounts().inFocus(id);
            long lastIndex = before.members().get(0).log().orElseThrow().lastIndex();
            cluster.run(world -> world.active(id).kill());
            cluster.until("the election has finished", () -> cluster.player()
                    .current()
                    .filter(shown -> shown.script().isFinished())
                    .isPresent());

            for (Stage stage : List.of(Stage.CRASH, Stage.TOKENS, Stage.NOMINATED, Stage.PROMISES)) {
                GroupAccount step = at(stage, cluster, id);
                assertThat(step.state()).as(stage.name()).isEqualTo(GroupState.ELECTING);
                assertThat(step.voters().stream().map(GroupMember::name))
                        .containsExactlyElementsOf(
                                before.voters().stream().map(GroupMember::name).toList());
                assertThat(step.members())
                        .allMatch(one -> one.log().orElseThrow().lastIndex() <= lastIndex);
            }
            GroupAccount last = at(Stage.LEADER, cluster, id);
            assertThat(last.state()).isEqualTo(GroupState.SERVING);
            assertThat(last.member(last.leader())
                            .flatMap(GroupMember::log)
                            .orElseThrow()
                            .lastIndex())
                    .isEqualTo(lastIndex + 1);
        }
    }

    private static GroupAccount at(Stage stage, SteppedCluster cluster, String auctionId) {
        cluster.player().goTo(stage);
        cluster.frame();
        return cluster.presented().accounts().inFocus(auctionId);
    }
}

package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.Test;

class LazyOutcomeTest {
    private final SessionTable follower = new SessionTable(GroupSettings.ofStreams(4 << 10));
    private final SessionTable leader = new SessionTable(GroupSettings.ofStreams(4 << 10));
    private int encodings;

    @Test
    void shouldEncodeAnAnswerOnlyWhenItIsReadAndOnlyOnce() {
        recordClients(100, 200);
        assertThat(encodings).isZero();

        assertThat(follower.answer(key(1), 1).outcome().json()).hasSize(200);
        assertThat(follower.encode()).isEqualTo(leader.encode());
        assertThat(encodings).isEqualTo(100);
    }

    @Test
    void shouldDropTheSameAnswersWhetherOrNotTheyWereEncoded() {
        int bytes = LazyOutcome.DEFERRED_BYTES_MAX / 2;
        recordClients(SessionTable.ANSWER_BYTES_MAX / bytes + 1, bytes);

        for (SessionTable table : List.of(follower, leader)) {
            assertThat(table.answer(key(1), 1)).isNull();
            assertThat(table.answer(key(2), 1)).isNotNull();
        }
    }

    private void recordClients(long clients, int answerBytes) {
        byte[] answer = new byte[answerBytes];
        for (long client = 1; client <= clients; client++) {
            LogEntry entry =
                    LogEntry.create(0, 1, client, 0, LogEntry.Kind.COMMAND, new Uid(client), 5, 1, 1, new byte[0]);
            leader.record(entry, LazyOutcome.of(answer));
            follower.record(entry, LazyOutcome.deferred(() -> {
                encodings++;
                return answer;
            }));
        }
    }

    private static SessionTable.Key key(long client) {
        return new SessionTable.Key(new Uid(client), 5);
    }
}

package org.gavel.protocol.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.identity.RestoredName;
import org.junit.jupiter.api.Test;

/** Tests the keys of events that were restored from backups. */
class ClusterKeyTest {
    @Test
    void shouldGiveARestoredEventItsOwnKeyAndThePrintedJoinCode() {
        String restored = RestoredName.of("fair-2345", "abcd");
        List<ClusterKey> keys = Stream.of("fair-2345", restored, RestoredName.of(restored, "efgh"))
                .map(name -> ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), name))
                .toList();

        assertThat(keys).extracting(ClusterKey::root).doesNotHaveDuplicates();
        assertThat(keys).extracting(JoinCode::of).containsOnly("Y6HAG3CZH4");
    }
}

package org.gavel.protocol.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraceKindTest {
    @ParameterizedTest
    @CsvSource({"dead, DEAD", "take-over-failed, TAKE_OVER_FAILED", "from-another-version, OTHER"})
    void shouldKeepTheWordOfAnyKindInJson(String word, TraceKind kind) throws MalformedException {
        String json = TraceJson.write(List.of(TraceEvent.of(1, new Uid(7), "ring", word, 1, Uid.NOBODY, "text")));

        List<TraceEvent> read = TraceJson.readEvents(json);

        assertThat(json).contains("\"kind\":\"" + word + "\"");
        assertThat(read).extracting(TraceEvent::type).containsExactly(kind);
        assertThat(TraceJson.write(read)).isEqualTo(json);
    }
}

package org.gavel.protocol.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class RequestKindTest {
    private static String wireNames(Predicate<RequestKind> test) {
        return Arrays.stream(RequestKind.values())
                .filter(test)
                .map(RequestKind::wireName)
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @Test
    void shouldRecogniseEveryKindThatItSends() {
        for (RequestKind kind : RequestKind.values()) {
            assertThat(RequestKind.of(kind.request(1, Uid.NOBODY, "{}"))).isEqualTo(kind);
        }
        assertThat(RequestKind.of(new AuctionMessage.Request(1, Uid.NOBODY, "FORGET", "{}")))
                .isEqualTo(RequestKind.UNKNOWN);
    }

    @Test
    void shouldRequireASignatureForTheOperatorsCommands() {
        assertThat(wireNames(RequestKind::needsSignature)).isEqualTo("erase-names forget move-name recover release");
    }

    @Test
    void shouldSendNoChangeButAPaddleToASecondRing() {
        assertThat(wireNames(kind -> kind.mayGoToSecondRing() && !kind.isQuery()))
                .isEqualTo("paddle");
    }

    @Test
    void shouldPollAndAskEveryNodeOnlyWithQueries() {
        assertThat(RequestKind.values())
                .filteredOn(kind -> kind.isForEveryNode() || kind.isPolledByApps() || kind.isPolledByWebNodes())
                .allMatch(RequestKind::isQuery);
    }
}

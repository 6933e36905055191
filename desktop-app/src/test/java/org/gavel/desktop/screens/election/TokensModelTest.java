package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionEvidence;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.ScriptWriter;
import org.gavel.desktop.model.election.Step;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the Tokens card of an election whose events are given. */
class TokensModelTest {
    private static final long GROUP = 42;
    private static final Uid LOW = new Uid(0x55e2L << 48);
    private static final Uid HIGH = new Uid(0xc8d0L << 48);

    private static TraceEvent event(Uid node, String kind, Uid candidate, Uid peer, long message) {
        return TraceEvent.ofMessage(message, node, "election", kind, GROUP, candidate, kind, peer, message, "")
                .with(GROUP, 2, 0, null);
    }

    private static TokensModel cardAfter(TraceEvent... events) {
        List<Step> steps = new ScriptWriter(
                        new ElectionEvidence(GROUP, Uid.NOBODY, Uid.NOBODY, List.of(events)),
                        Optional.empty(),
                        new NodeNameIndex())
                .steps();
        Set<Uid> none = Set.of();
        Playback playback = new Playback(new ElectionScript(
                1,
                GROUP,
                "lamp-1",
                null,
                false,
                Uid.NOBODY,
                Uid.NOBODY,
                none,
                none,
                none,
                Set.of(LOW, HIGH),
                null,
                0,
                0,
                steps));
        playback.goTo(steps.size() - 1);
        return TokensModel.of(playback, ClusterView.EMPTY);
    }

    @ParameterizedTest
    @CsvSource({
        "CANDIDATE_DEAD,its candidate has failed",
        "SUPERSEDED,'it has seen this ID, a higher one or the result'"
    })
    void shouldSayWhyTheHighestTokenIsDiscarded(Discard why, String reason) {
        TokensModel card = cardAfter(
                event(LOW, "token-sent", LOW, HIGH, 1),
                event(HIGH, "token-swallowed", LOW, LOW, 1).withDiscard(Discard.OWN_ID_HIGHER),
                event(HIGH, "token-sent", HIGH, LOW, 2),
                event(LOW, "token-swallowed", HIGH, HIGH, 2).withDiscard(why));

        assertThat(card.rows()).extracting(TokensModel.Row::id).containsExactly("c8d0", "55e2");
        assertThat(card.rows().get(0).place()).startsWith("Discarded at ").endsWith(", because " + reason);
        assertThat(card.rows().get(1).place()).startsWith("Discarded at ").doesNotContain("because");
    }
}

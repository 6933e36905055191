package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;

class EmptyModelTest {
    private static final FeedSettings LAB = new FeedSettings("lab", 45_454, "lan", List.of(), new Uid(7), "mika", null);

    private static EmptyModel model(FeedSettings settings, List<String> answered) {
        return new EmptyModel(FeedMode.LIVE, 0, settings, Optional.ofNullable(answered));
    }

    @Test
    void shouldSayThatNoClusterWasFoundOnlyAfterASearchThatDidNotListIt() {
        assertThat(model(LAB, null).title()).isEqualTo("Looking for “lab”");
        assertThat(model(LAB, List.of("lab", "hall")).title()).isEqualTo("Connecting to “lab”");
        assertThat(model(LAB, List.of("hall")).title()).isEqualTo("No cluster named “lab” was found");
    }

    @Test
    void shouldSuggestACommandThatANodeAcceptsOnANetwork() {
        assertThat(model(LAB, List.of()).command()).endsWith(" --bind lan --allow-faults");
        assertThat(model(LAB, List.of()).explanation()).contains("anybody on the network");
        assertThat(model(LAB.withBind("loopback"), List.of()).command()).endsWith(" --port 45454");
        assertThat(model(LAB.withWords(Phrase.draw(new Random(1)::nextInt)), List.of())
                        .command())
                .endsWith(" --bind lan --passphrase-file passphrase.txt");
    }

    @Test
    void shouldQuoteAClusterNameForThePlatformsShell() {
        assertThat(EmptyModel.quoted("hall-2", Computer.Platform.WINDOWS)).isEqualTo("hall-2");
        assertThat(EmptyModel.quoted("town hall", Computer.Platform.WINDOWS)).isEqualTo("\"town hall\"");
        assertThat(EmptyModel.quoted("town hall", Computer.Platform.LINUX)).isEqualTo("'town hall'");
        assertThat(EmptyModel.quoted("Ann's", Computer.Platform.MACOS)).isEqualTo("'Ann'\\''s'");
    }
}

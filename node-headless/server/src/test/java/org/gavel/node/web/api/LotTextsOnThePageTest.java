package org.gavel.node.web.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.protocol.auction.LotField;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LotTextsOnThePageTest {
    /** The page isolates these texts and keeps them between events, so it must know each one that the API sends. */
    @ParameterizedTest
    @EnumSource(names = "PHOTO", mode = EnumSource.Mode.EXCLUDE)
    void shouldListEveryTextThatGuestsReceive(LotField field) throws IOException {
        List<String> script = Files.readAllLines(Path.of("src/main/resources/org/gavel/node/web/page/text.js"));

        assertThat(String.join(" ", script)).containsPattern("const LOT_TEXTS = [^;]*\"" + field.word() + "\"");
    }
}

package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentitiesTest {
    @Test
    void shouldTellBiddersApartWhileNothingCanBeSaved(@TempDir Path folder) throws IOException {
        Path blocked = Files.createFile(folder.resolve("blocked"));
        List<String> warnings = new ArrayList<>();
        Identities identities = new Identities(
                IdentityFile.ofPerson(Map.of(), Computer.Platform.LINUX, blocked.toString()), warnings::add);

        Uid mika = identities.uidOf("mika");

        assertThat(identities.uidOf("Mika")).isEqualTo(mika);
        assertThat(identities.rename("mika", "Mika B.")).isEqualTo(mika);
        assertThat(identities.uidOf("zed")).isNotEqualTo(mika);
        assertThat(identities.rename("zed", "Mika B.")).isEqualTo(mika);
        assertThat(warnings).isNotEmpty().allMatch(warning -> warning.contains("cannot be saved"));
    }
}

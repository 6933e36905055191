package org.gavel.node.web.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.gavel.node.web.Phone;
import org.gavel.node.web.http.Limits;
import org.junit.jupiter.api.Test;

/** Checks how the page's files reach a phone. */
class PageFilesTest {
    private static final String ONLY_FOR_THE_TYPE_CHECKER = "types.js";

    private final PageFiles page = new PageFiles();

    @Test
    void shouldFindEveryFileOfThePage() throws Exception {
        Path folder = Path.of("../server/src/main/resources/org/gavel/node/web/page");
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                            .filter(name -> !name.equals(ONLY_FOR_THE_TYPE_CHECKER)))
                    .containsExactlyInAnyOrderElementsOf(page.names());
        }
    }

    @Test
    void shouldWordTheIndexInTheBrowsersLanguageOrElseInTheEvents() throws Exception {
        try (ApiServer server = new ApiServer("", Limits.STANDARD)) {
            assertThat(server.stranger
                            .with("Accept-Language", "pl, TR-tr;q=0.9,en;q=0.8")
                            .get("/")
                            .text())
                    .contains("<html lang=\"tr\"", "Bu tarayıcı çok eski.")
                    .doesNotContain("{{");
            assertThat(server.stranger
                            .with("Accept-Language", "pl,;,-")
                            .get("/")
                            .text())
                    .contains("<html lang=\"de\"");
        }
    }

    @Test
    void shouldLetPhonesKeepALanguageWithoutTheMessagesOfPrint() throws Exception {
        try (ApiServer server = new ApiServer("", Limits.STANDARD)) {
            Phone.Answer german = server.stranger.get("/assets/" + page.version() + "/de.json");

            assertThat(german.header("Cache-Control")).contains("immutable");
            assertThat(german.text()).contains("Meine Rechnung").doesNotContain("print.", "projector.");
        }
    }

    @Test
    void shouldLetPhonesKeepOnlyTheFilesOfThePresentVersion() throws Exception {
        try (ApiServer server = new ApiServer("", Limits.STANDARD)) {
            Phone.Answer index = server.stranger.get("/");
            assertThat(index.text()).contains("/assets/" + page.version() + "/").doesNotContain("{{version}}");
            assertThat(index.header("Cache-Control")).isEqualTo("max-age=86400");
            assertThat(index.header("Content-Security-Policy")).startsWith("default-src 'none'; script-src 'self';");
            for (String name : page.names()) {
                assertThat(server.stranger
                                .get("/assets/" + page.version() + "/" + name)
                                .header("Cache-Control"))
                        .contains("immutable");
                assertThat(server.stranger.get("/assets/older/" + name).header("Cache-Control"))
                        .isEqualTo("no-store");
            }
        }
    }
}

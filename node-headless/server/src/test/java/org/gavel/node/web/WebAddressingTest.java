package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.web.view.EventView;
import org.gavel.protocol.client.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which address a web node gives to phones, and when it tells the ring. Nothing is sent. */
class WebAddressingTest {
    private static final String URL = "http://192.0.2.7:8080";

    private static WebAddressing addressing(String wanted, String node) throws IOException {
        return new WebAddressing(wanted == null ? null : InetAddress.getByName(wanted), InetAddress.getByName(node));
    }

    @ParameterizedTest
    @CsvSource({
        ", 127.0.0.1, http://127.0.0.1:8080, true",
        ", 192.0.2.7, http://192.0.2.7:8080, true",
        "0.0.0.0, 192.0.2.7, http://192.0.2.7:8080, true",
        "192.0.2.8, 127.0.0.1, http://192.0.2.8:8080, true",
        "2001:db8::1, 192.0.2.7, http://[2001:db8:0:0:0:0:0:1]:8080, true",
        "127.0.0.1, 192.0.2.7, http://127.0.0.1:8080, false"
    })
    void shouldNameAnAddressThatPhonesCanUse(String wanted, String node, String url, boolean listed) throws Exception {
        assertThat(addressing(wanted, node).url(8080)).isEqualTo(url);
        assertThat(addressing(wanted, node).isForPhones()).isEqualTo(listed);
    }

    @Test
    void shouldTellABusyPortFromAForeignAddress() throws Exception {
        IOException cause = new IOException("Address already in use");

        assertThat(addressing(null, "127.0.0.1").failure(8080, cause))
                .hasMessageContainingAll("127.0.0.1:8080", "already in use", "another port");
        assertThat(addressing("203.0.113.77", "127.0.0.1").failure(8080, cause))
                .hasMessageContaining("does not have that address");
    }

    @Test
    void shouldAnnounceWheneverTheDirectoryLacksTheAddressButNotTwiceAtOnce() {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        Announcer announcer = new Announcer(URL, () -> {
            sent.add(new CompletableFuture<>());
            return sent.get(sent.size() - 1);
        });
        EventView without = new EventView("a", true, List.of(), List.of(), Set.of(), EventView.Welcome.PLAIN);

        announcer.check(EventView.UNKNOWN, 0);
        assertThat(sent).isEmpty();
        announcer.check(without, 0);
        announcer.check(without, Announcer.RETRY_MS);
        sent.get(0).completeExceptionally(new IOException("no manager"));
        announcer.check(without, Announcer.RETRY_MS - 1);
        announcer.check(
                new EventView("a", true, List.of(URL), List.of(), Set.of(), EventView.Welcome.PLAIN),
                Announcer.RETRY_MS);
        assertThat(sent).hasSize(1);
        announcer.check(without, Announcer.RETRY_MS);
        assertThat(sent).hasSize(2);
    }

    @Test
    void shouldWarnOnceWhenTheRingKeepsRefusingTheAddress() {
        Announcer announcer = new Announcer(URL, () -> CompletableFuture.failedFuture(new RefusedException("full")));
        EventView without = new EventView("a", true, List.of(), List.of(), Set.of(), EventView.Welcome.PLAIN);
        List<String> warnings = new ArrayList<>();
        for (int i = 0; i < 3 * Announcer.REFUSALS_BEFORE_WARNING; i++) {
            announcer.check(without, i * Announcer.RETRY_MS).ifPresent(warnings::add);
        }

        assertThat(warnings).singleElement().asString().contains(URL, "full");
    }
}

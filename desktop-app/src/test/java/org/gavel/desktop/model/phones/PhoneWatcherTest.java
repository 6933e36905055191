package org.gavel.desktop.model.phones;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.phones.PhoneStatus.State;
import org.gavel.desktop.testing.FakeCalls;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectories;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PhoneWatcherTest {
    private static final String FIRST = "http://192.168.1.20:8080";
    private static final String SECOND = "http://192.168.1.21:8080";

    private final FakeFeed feed = FakeFeed.ringOf(1);
    private final Set<String> living = new HashSet<>(Set.of(FIRST, SECOND));
    private final PhoneWatcher watcher = new PhoneWatcher(feed, this::probe, Runnable::run);
    private CompletableFuture<WebDirectory> answer = new CompletableFuture<>();
    private long nowMs;

    @BeforeEach
    void connect() {
        feed.house(FakeCalls.house().on(HouseCall.ReadDirectory.class, call -> answer));
    }

    private CompletableFuture<Optional<WebLinks>> probe(WebDirectory directory) {
        return CompletableFuture.completedFuture(
                directory.urls().stream().filter(living::contains).findFirst().map(url -> new WebLinks(url, "")));
    }

    private PhoneStatus later() {
        nowMs += PhoneWatcher.PROBE_MS;
        return watcher.update(true, nowMs);
    }

    @Test
    void shouldMoveToALivingAddressEvenWhileTheClusterIsSilent() {
        List<WebAddress> addresses =
                List.of(new WebAddress(new Uid(1), 1, FIRST), new WebAddress(new Uid(2), 1, SECOND));
        answer.complete(WebDirectories.of("", List.of(), List.of(), addresses));
        assertThat(later().shortAddress()).isEqualTo("192.168.1.20:8080");

        answer = new CompletableFuture<>();
        living.remove(FIRST);
        assertThat(later().shortAddress()).isEqualTo("192.168.1.21:8080");

        living.clear();
        PhoneStatus none = later();
        assertThat(none.state()).isEqualTo(State.NO_ANSWER);
        assertThat(none.links()).isEmpty();
    }

    @Test
    void shouldSayThatNoNodeServesOnlyOnceANodeHasAnswered() {
        assertThat(later().state()).isEqualTo(State.SEARCHING);

        answer.complete(WebDirectory.EMPTY);

        assertThat(later().state()).isEqualTo(State.NO_WEB_NODE);
    }

    @Test
    void shouldOfferNoAddressInASimulation() {
        feed.mode(FeedMode.SIMULATION);

        assertThat(later().state()).isEqualTo(State.SIMULATION);
    }
}

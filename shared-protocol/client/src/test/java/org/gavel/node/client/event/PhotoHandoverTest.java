package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.Test;

/** Tests which photos a leaving computer sends to whom, and how the copies are counted. */
class PhotoHandoverTest implements PhotoHandover.Disk {
    private static final List<Computer> COMPUTERS = List.of(
            computer(1, Departure.DELETE_COPIES),
            computer(2, Departure.NONE),
            computer(3, Departure.NONE),
            computer(4, Departure.DELETE_COPIES));
    private static final WebDirectory DIRECTORY = WebDirectory.EMPTY.with(new DirectoryPage(
            new DirectoryPage.Position(1, 1, 1),
            false,
            List.of(),
            Stream.of("lamp", "vase", "lost")
                    .map(id -> new LotPicture("sale-1", id, id))
                    .toList(),
            Stream.of(1, 2, 3, 4)
                    .map(number -> new WebAddress(new Uid(number), 1, url(number)))
                    .toList(),
            List.of(),
            new EventProfile(Map.of(), COMPUTERS)));

    private final Map<String, Set<String>> pages = new HashMap<>();
    private final Set<String> full = new HashSet<>();
    private CompletableFuture<Set<String>> onDisk = completedFuture(Set.of("lamp", "vase", "unused"));

    private static Computer computer(int number, Departure departure) {
        return new Computer(
                new Uid(number), "Desk " + number, Computer.Platform.LINUX, List.of(new Uid(number)), departure);
    }

    private static String url(int number) {
        return "http://127.0.0." + number + ":8080";
    }

    @Override
    public CompletableFuture<Set<String>> pictureIds() {
        return onDisk;
    }

    @Override
    public CompletableFuture<Void> upload(String id, String url) {
        if (full.contains(url)) {
            return CompletableFuture.failedFuture(new IOException("the disk is full"));
        }
        pages.get(url).add(id);
        return completedFuture(null);
    }

    private Set<String> serve(int number, String... ids) {
        return pages.computeIfAbsent(url(number), url -> new HashSet<>(List.of(ids)));
    }

    private boolean handOver() {
        return new PhotoHandover(directory -> completedFuture(pages), this)
                .run(DIRECTORY, new Uid(1))
                .join();
    }

    @Test
    void shouldSendOnlyThePhotosInUseThatNoOtherComputerHas() {
        Set<String> second = serve(2);
        serve(3, "lamp");

        assertThat(handOver()).isTrue();
        assertThat(second).containsExactly("vase");
    }

    @Test
    void shouldNotRelyOnAComputerThatIsLeavingToo() {
        serve(1, "lamp", "vase");
        serve(4, "lamp", "vase");

        assertThat(handOver()).isFalse();
    }

    @Test
    void shouldTurnToTheNextComputerIfOneRefuses() {
        serve(2);
        full.add(url(2));
        assertThat(handOver()).isFalse();

        Set<String> third = serve(3);
        assertThat(handOver()).isTrue();
        assertThat(third).containsExactlyInAnyOrder("lamp", "vase");
    }

    @Test
    void shouldTellAnEmptyDiskFromAnUnreadableOne() {
        onDisk = completedFuture(Set.of());
        assertThat(handOver()).isTrue();

        onDisk = CompletableFuture.failedFuture(new IOException("access denied"));
        assertThat(handOver()).isFalse();
    }

    @Test
    void shouldIgnoreALostPhotoOnlyOnceAllConnectedComputersHaveAnswered() {
        List<Computer> connected = COMPUTERS.subList(0, 3);
        serve(1, "lamp", "vase");
        serve(2, "lamp");
        serve(4, "vase");
        assertThat(PhotoCopies.count(DIRECTORY, connected, pages)).isEqualTo(new PhotoCopies(1, 3));

        serve(3, "vase");
        assertThat(PhotoCopies.count(DIRECTORY, connected, pages)).isEqualTo(new PhotoCopies(2, 2));
    }
}

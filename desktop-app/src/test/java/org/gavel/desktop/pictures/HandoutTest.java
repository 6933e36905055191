package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.screens.timeline.DrawnElections;
import org.gavel.desktop.shell.snapshot.Handout;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lays out the handouts of several elections. {@code -Dgavel.review=FOLDER} saves them as pictures. */
@Tag("ci")
class HandoutTest {
    private static final String LAMP = "lamp-1";

    private final WatchedWorld watched = new WatchedWorld(5);
    private final World world = watched.world();
    private final DrawnElections timeline = new DrawnElections();

    private void start(int nodes) {
        SplittableRandom ids = new SplittableRandom(5);
        for (int i = 0; i < nodes; i++) {
            world.startNode(new Uid(ids.nextLong() | 1));
        }
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        run(4_000);
    }

    private void startAuction() {
        SimulatedClient seller = world.newClient("sela");
        seller.start("lamp", 600_000);
        watched.pollMarket(seller.client());
        run(4_000);
        seller.client().bid(LAMP, 5_500, null);
        run(1_000);
    }

    private void run(long ms) {
        watched.run(ms, timeline::absorb);
    }

    private Handout handout() {
        return new Handout(watched.view().elections().latest().orElseThrow());
    }

    @Test
    void shouldShowTheRingAsItWasAtTheElectionAndNumberEachArrow() {
        start(7);
        startAuction();
        SimulatedNode former = world.active(LAMP);
        List<Uid> followers =
                world.followers(LAMP).stream().map(SimulatedNode::uid).toList();
        former.kill();
        run(60_000);

        Handout handout = handout();
        assertThat(world.followers(LAMP)).as("a replacement has joined since").hasSize(3);
        assertThat(handout.seats())
                .filteredOn(seat -> !seat.isSkipped())
                .extracting(Handout.Seat::uid)
                .containsExactlyInAnyOrderElementsOf(followers)
                .startsWith(Collections.max(followers));
        assertThat(handout.seats())
                .filteredOn(Handout.Seat::isSkipped)
                .extracting(Handout.Seat::name)
                .containsExactly(former.name());
        assertThat(handout.summary())
                .contains("LCR sent " + handout.rows().size() + " messages", "3 announcements", "No bid was lost.");
        assertThat(handout.rows().get(handout.rows().size() - 1).fate()).isEqualTo("back at its sender");
        assertThat(timeline.arrowsOf(handout.election()))
                .isEqualTo(handout.rows().size());
        assertThat(arrowsOnPage("three")).isEqualTo(handout.rows().size());
    }

    @ParameterizedTest
    @CsvSource({"3, 0, true", "12, 0, true", "30, 20, false", "60, 0, false"})
    void shouldFitTheManagersElection(int nodes, int lossPercent, boolean hasLanes) {
        start(nodes);
        world.network().faults(world.network().faults().withLoss(lossPercent));
        world.manager().kill();
        run(lossPercent == 0 ? 4_000 : 12_000);

        assertThat(handout().seats()).hasSize(nodes);
        assertThat(arrowsOnPage("ring-of-" + nodes))
                .isEqualTo(hasLanes ? handout().rows().size() : 0);
    }

    @Test
    void shouldGiveASkippedSuccessorASeatAndALane() {
        start(6);
        SimulatedNode frozen = world.livingNodes().stream()
                .min(Comparator.comparing(SimulatedNode::uid))
                .orElseThrow();
        world.traces(event -> {
            if (event.is(TraceKind.STARTED)) {
                frozen.pause(60_000);
            }
        });
        world.manager().kill();
        run(8_000);

        assertThat(handout().seats())
                .contains(new Handout.Seat(frozen.uid(), frozen.name(), "no answer, skipped", true));
        assertThat(handout().rows()).extracting(Handout.Row::fate).contains("lost: receiver skipped");
        assertThat(handout().rows()).extracting(Handout.Row::content).anyMatch(content -> content.endsWith("repeated"));
        assertThat(timeline.arrowsOf(handout().election()))
                .isEqualTo(handout().rows().size());
        assertThat(arrowsOnPage("skipped")).isEqualTo(handout().rows().size());
    }

    @Test
    void shouldGiveEachAttemptAHeading() {
        start(6);
        List<Uid> nominees = new ArrayList<>();
        world.traces(event -> {
            if (event.is(TraceKind.NOMINATED) && nominees.add(event.node()) && nominees.size() == 1) {
                world.node(world.nameOf(event.node())).kill();
            }
        });
        world.manager().kill();
        run(15_000);

        assertThat(handout().rows())
                .extracting(Handout.Row::heading)
                .filteredOn(heading -> !heading.isEmpty())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("Attempt 1"),
                        second -> assertThat(second).startsWith("Attempt 2").endsWith("did not take office"));
        assertThat(handout().rows())
                .filteredOn(row -> row.fate().endsWith(" wins"))
                .hasSize(1);
        assertThat(arrowsOnPage("restarted")).isEqualTo(handout().rows().size());
    }

    @Test
    void shouldDrawTwoElectionsAtOnceOneAtATime() {
        start(9);
        startAuction();
        List.of(world.active(LAMP), world.manager()).forEach(SimulatedNode::kill);
        run(8_000);

        assertThat(watched.view().elections().all())
                .filteredOn(election -> election.account().cause().isFailure())
                .hasSize(2)
                .allSatisfy(election -> {
                    assertThat(timeline.arrowsOf(election))
                            .isEqualTo(election.account().messages());
                    assertThat(timeline.headingOf(election))
                            .contains("of 2 at once", " " + election.account().messages() + " LCR messages");
                });
    }

    /** Checks that the page is legible, and returns the number of tokens and announcements in its diagram. */
    private int arrowsOnPage(String name) {
        try (TestWindow window =
                TestWindow.open(new FakeFeed(), TestWindow.preferences().withDark(false), false)) {
            return TestWindow.call(() -> {
                Scene scene = HandoutScene.of(watched.view(), window.window().scene());
                Image picture = scene.snapshot(null);
                String folder = System.getProperty("gavel.review");
                if (folder != null) {
                    PngFile.write(picture, Path.of(folder, "handout-" + name + ".png"));
                }
                assertThat(Legibility.check(scene, Sample.USUAL)).isEmpty();
                return scene.getRoot().lookupAll(".handout-arrow.token").size()
                        + scene.getRoot()
                                .lookupAll(".handout-arrow.announcement")
                                .size();
            });
        }
    }
}

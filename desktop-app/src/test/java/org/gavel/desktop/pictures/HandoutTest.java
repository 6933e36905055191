package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.screens.timeline.DrawnElections;
import org.gavel.desktop.shell.snapshot.Handout;
import org.gavel.desktop.shell.snapshot.HandoutPage;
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

/** Lays out the handouts of several elections. {@code -Dgavel.review=FOLDER} saves them. */
@Tag("release")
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

    @Test
    void shouldLeaveTheAnswersOutOfTheBlankPage() {
        start(5);
        world.manager().kill();
        run(4_000);

        String blank = page("blank", true);

        assertThat(page("complete", false))
                .contains(handout().headline(), "the winner<", "forwarded", "number filled", "arrow token");
        assertThat(blank)
                .doesNotContain(
                        "took over",
                        "the winner<",
                        "seat winner",
                        "forwarded",
                        "Token ",
                        "number filled",
                        "arrow token");
        handout().rows().forEach(row -> assertThat(blank).doesNotContain(row.route() + "<"));
        assertThat(handout().starters()).isNotEmpty();
        assertThat(blank).contains(handout().start());
        assertThat(blank.split("class='number'", -1).length - 1)
                .as("rows for four candidates at their worst, and spare ones")
                .isEqualTo(15)
                .isGreaterThan(handout().rows().size());
        handout().seats().forEach(seat -> assertThat(blank)
                .contains(">" + seat.uid().shortForm() + "<", ">" + seat.name() + "<"));
    }

    @Test
    void shouldKeepANodesNameAsText() {
        start(3);
        world.manager().kill();
        run(4_000);
        Election election = handout().election();
        Election renamed = new Election(
                election.account(),
                election.sentence(),
                election.steps(),
                election.events(),
                election.names().keySet().stream().collect(Collectors.toMap(node -> node, node -> "<b>&")));

        assertThatCode(() -> assertThat(HandoutPage.html(new Handout(renamed), "<i>", false))
                        .contains("&lt;b&gt;&amp;")
                        .doesNotContain("<b>", "<i>"))
                .doesNotThrowAnyException();
    }

    private String page(String name, boolean isBlank) {
        try {
            String html = HandoutPage.html(handout(), "Cluster lab", isBlank);
            String folder = System.getProperty("gavel.review");
            if (folder != null) {
                Files.writeString(Path.of(folder, "handout-" + name + ".html"), html);
            }
            return html;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of tokens and announcements in the page's diagram. */
    private int arrowsOnPage(String name) {
        String html = page(name, false);
        assertThat(html).doesNotContain("NaN");
        return (int) Pattern.compile("class='arrow (token|announcement)")
                .matcher(html)
                .results()
                .count();
    }
}

package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RingLayoutTest {
    private static RingLayout ring(int nodes, double width, double height, double fontPx) {
        return new RingLayout(nodes, new BoundingBox(0, 0, width, height), RingLayout.fontFor(nodes, height, fontPx));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 7, 30, 100})
    void shouldGrowWithTheWindow(int nodes) {
        assertThat(ring(nodes, 1440, 810, 14).nodeRadius())
                .isGreaterThan(1.7 * ring(nodes, 560, 420, 14).nodeRadius());
    }

    @ParameterizedTest
    @CsvSource({"5, 1880, 960", "8, 1880, 960", "7, 1240, 620", "7, 900, 440", "30, 1880, 960", "100, 1880, 960"})
    void shouldKeepMostOfItsSizeWithTheLargestFont(int nodes, double width, double height) {
        RingLayout small = ring(nodes, width, height, 14);
        RingLayout large = ring(nodes, width, height, 40);
        assertThat(large.em()).isGreaterThan(small.em());
        assertThat(large.radius()).isGreaterThan(0.75 * small.radius());
    }

    @Test
    void shouldKeepNodesApartAndInsideThePane() {
        for (int nodes = 2; nodes <= 128; nodes++) {
            RingLayout ring = ring(nodes, 560, 420, 14);
            double apart = Math.hypot(ring.seatX(0) - ring.seatX(1), ring.seatY(0) - ring.seatY(1));
            assertThat(apart).isGreaterThan(2 * ring.haloRadius());
            assertThat(ring.centreY() - ring.radius() - ring.haloRadius()).isPositive();
            assertThat(ring.centreY() + ring.radius() + ring.haloRadius()).isLessThan(420);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 7, 12, 30})
    void shouldLeadEveryLinkClockwiseSoThatThoseOfOneLapCannotCross(int nodes) {
        RingLayout ring = ring(nodes, 960, 620, 14);
        for (int to = 1; to < nodes; to++) {
            Route link = Route.link(ring, 0, to);
            for (double share = 0; share < 0.98; share += 0.02) {
                double turn = (link.x(share) - ring.centreX()) * (link.y(share + 0.02) - ring.centreY())
                        - (link.y(share) - ring.centreY()) * (link.x(share + 0.02) - ring.centreX());
                assertThat(turn).as("the link to seat %d at %.2f", to, share).isPositive();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 7, 12, 30})
    void shouldLeadLinksPastOtherNodesAndAroundTheMiddle(int nodes) {
        RingLayout ring = ring(nodes, 960, 620, 14);
        for (int to = 1; to < nodes; to++) {
            Route link = Route.link(ring, 0, to);
            Route direct = Route.direct(ring, 0, to);
            for (double share = 0; share <= 1; share += 0.02) {
                for (Route route : List.of(link, direct)) {
                    assertThat(Math.hypot(route.x(share) - ring.centreX(), route.y(share) - ring.centreY()))
                            .isGreaterThan(ring.freeRadius() - 1);
                }
                for (int other = 1; other < nodes; other++) {
                    double away = Math.hypot(link.x(share) - ring.seatX(other), link.y(share) - ring.seatY(other));
                    assertThat(other == to || away > ring.nodeRadius())
                            .as("the link to seat %d passes seat %d", to, other)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void shouldSpreadThirtyNodesOverALaptopsPaneWithRoomForTheirIds() {
        RingLayout ring = new RingLayout(30, new BoundingBox(0, 48, 890, 372), 11);
        assertThat(ring.seatX(7) - ring.seatX(23)).isGreaterThan(650);
        assertThat(ring.nodeRadius()).isGreaterThan(NodeShape.ID_FROM);
        for (int seat = 0; seat < 30; seat++) {
            int next = (seat + 1) % 30;
            assertThat(Math.hypot(ring.seatX(seat) - ring.seatX(next), ring.seatY(seat) - ring.seatY(next)))
                    .isBetween(2 * ring.haloRadius(), ring.spacing() + 0.01);
            assertThat(ring.seatY(seat) - ring.haloRadius()).isGreaterThan(48);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void shouldGiveEachSideOfAPartitionItsOwnAreaWithRoomForTheIds(int cutOff) {
        List<Uid> nodes = IntStream.rangeClosed(1, 12).mapToObj(Uid::new).toList();
        Bounds pane = new BoundingBox(0, 0, 900, 490);
        List<Seating.Circle> sides =
                new Seating(List.of(nodes.subList(cutOff, 12), nodes.subList(0, cutOff)), pane, 14).circles();
        assertThat(sides.get(0).frame().intersects(sides.get(1).frame())).isFalse();
        assertThat(sides)
                .allMatch(side -> pane.contains(side.frame()))
                .allMatch(side -> side.layout().nodeRadius() > NodeShape.ID_FROM);
    }
}

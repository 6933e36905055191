package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.text.Text;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.explain.ElectionAccount;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the result card of a failover in the window. */
@Tag("release")
class ResultCardTest {
    private static final String LAMP = "lamp-1";
    private static final String HEADLINE = "election-result-headline";

    private Studio studio;

    private void startAuction(int width) {
        studio = new Studio(width, 768, world -> world.startNodes(9));
        studio.answer(studio.app().house().start(StartRequest.of("lamp", 600_000)));
        Tour.accepted(studio.answer(
                studio.inWorld(world -> studio.bidder(world, "Ada").bid(LAMP, 5_000, null))));
        studio.pass(3_000);
    }

    @AfterEach
    void close() {
        studio.close();
    }

    @Test
    void shouldAgreeWithActivityAboutAnUnpluggedMachineAndGiveWayToAnotherAuction() {
        startAuction(1_366);
        Bounds ring = ringBounds();
        SimulatedNode former = studio.inWorld(world -> {
            SimulatedNode auctioneer = world.active(LAMP);
            auctioneer.powerOff();
            return auctioneer;
        });
        studio.passUntil("the election is over", () -> latest().former().equals(former.uid()));
        studio.press("election-skip");
        studio.awaitText("#election-phases", "Suspicion");
        studio.pass(1_000);

        ElectionAccount account = latest();
        String time = account.time().total();
        String winner = studio.view().nameOf(account.leader());
        assertThat(account.time().lastHeardMs() + account.time().totalMs()).isGreaterThan(2_000);
        assertThat(TestWindow.call(() -> studio.texts("#" + Tour.RESULT)))
                .anyMatch(text -> text.contains(former.name() + " was last heard "));
        assertThat(phaseWidths())
                .as("the suspicion took longest")
                .allMatch(width -> width <= phaseWidths().get(0));
        assertThat(studio.text(HEADLINE))
                .endsWith(former.name() + " stopped responding. " + winner + " took over Banker's lamp.");
        assertThat(TestWindow.call(() -> studio.texts("#" + Tour.RESULT)))
                .contains(time, TimeOfDay.toTheSecond(account.atMs()), "Election", "Promises and log");
        assertThat(activity()).contains(" took over after " + time.replace(' ', '\u00a0'));
        assertThat(ringBounds()).isEqualTo(ring);
        assertThat(TestWindow.call(() -> Legibility.check(studio.app().scene(), Sample.USUAL)))
                .isEmpty();

        String violin = studio.answer(studio.app().house().start(StartRequest.of("violin", 600_000)))
                .auctionId();
        TestWindow.run(() -> studio.app().selectedAuction().set(violin));
        studio.passUntil("the card has gone", () -> !studio.shows(Tour.RESULT));
        assertThat(TestWindow.call(this::tabInFocus)).containsIgnoringCase("violin");
        assertThat(activity()).contains(" took over after " + time.replace(' ', '\u00a0'));
    }

    @Test
    void shouldShowTwoFailoversAsTwoCardsEachAboveItsOwnTab() {
        startAuction(1_366);
        studio.inWorld(world -> {
            List.of(world.active(LAMP), world.manager()).forEach(SimulatedNode::kill);
            return null;
        });
        studio.pass(4_000);
        Set<String> cards = new LinkedHashSet<>();
        TestWindow.run(() -> studio.app().afterEachTick(() -> {
            if (studio.shows(Tour.RESULT)) {
                cards.add(tabInFocus() + ": " + studio.texts("#" + HEADLINE).get(0));
            }
        }));
        TestWindow.await("the first card", () -> !cards.isEmpty());
        TestWindow.await("the second card", () -> cards.size() > 1);
        assertThat(TestWindow.call(() -> List.copyOf(cards)))
                .satisfiesExactlyInAnyOrder(
                        card -> assertThat(card).matches("Manager: .* took over as manager\\."),
                        card -> assertThat(card).matches("Banker's lamp: .* took over Banker's lamp\\."));
    }

    @Test
    void shouldNameEveryPhaseInANarrowWindow() {
        startAuction(1_000);
        SimulatedNode former = studio.inWorld(world -> {
            SimulatedNode auctioneer = world.active(LAMP);
            auctioneer.powerOff();
            return auctioneer;
        });
        studio.passUntil("the election is over", () -> latest().former().equals(former.uid()));
        studio.press("election-skip");
        studio.awaitText("#election-phases", "Suspicion");
        studio.pass(1_000);

        TestWindow.run(() -> {
            Node card = studio.app().scene().lookup("#" + Tour.RESULT);
            assertThat(card.lookupAll(".result-phase .label")).hasSize(6).allSatisfy(label -> assertThat(
                            ((Text) label.lookup(".text")).getText())
                    .isEqualTo(((Label) label).getText()));
            Node figures = card.lookup("#election-figures");
            assertThat(card.localToScene(card.getLayoutBounds())
                            .contains(figures.localToScene(figures.getLayoutBounds())))
                    .as("the figures are inside the card")
                    .isTrue();
        });
    }

    private List<Double> phaseWidths() {
        return TestWindow.call(() -> ((Parent) studio.app().scene().lookup("#election-phases"))
                .getChildrenUnmodifiable().stream()
                        .map(phase -> phase.getLayoutBounds().getWidth())
                        .toList());
    }

    private ElectionAccount latest() {
        return studio.view().elections().latest().orElseThrow().account();
    }

    private Bounds ringBounds() {
        return TestWindow.call(() -> {
            Node ring = studio.app().scene().lookup("#" + Ids.Cluster.RING);
            return ring.localToScene(ring.getLayoutBounds());
        });
    }

    private List<String> activity() {
        return TestWindow.call(() -> studio.app().scene().getRoot().lookupAll(".activity-headline Text").stream()
                .map(text -> ((Text) text).getText())
                .toList());
    }

    private String tabInFocus() {
        return studio.app().scene().getRoot().lookupAll("#" + ClusterIds.FOCUS + " .toggle-button").stream()
                .map(ToggleButton.class::cast)
                .filter(ToggleButton::isSelected)
                .map(ToggleButton::getText)
                .findFirst()
                .orElseThrow();
    }
}

package org.gavel.desktop.screens.sale.projector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.concurrent.TimeoutException;
import javafx.scene.Group;
import javafx.scene.Scene;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.shell.Theme;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.protocol.ledger.Ledger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

class ProjectorTotalTest {
    private static final EventTotals THREE_QUARTERS = new EventTotals("€750", "€1,000", 0.75, "", "", "");

    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);

    @BeforeAll
    static void startToolkit() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    /** The text size follows the height, which changes when the window goes to full screen. */
    @Test
    void shouldKeepTheGoalBarToScaleWhenTheHeightChanges() {
        sale.update(
                List.of(),
                SampleSale.waiting("silent", 3, SampleSale.ME).open(1).info(),
                0);
        ProjectorPane pane = TestWindow.call(() -> {
            ProjectorPane made = new ProjectorPane(new Pictures((saleId, lot) -> Photo.NONE), new ManualClock());
            made.setManaged(false);
            Theme.apply(new Scene(new Group(made)), TestWindow.preferences(), 14, List.of());
            return made;
        });

        for (int height : List.of(400, 1_080, 720)) {
            assertThat(TestWindow.call(() -> drawnShare(pane, height)))
                    .as("at a height of %d", height)
                    .isCloseTo(0.75, within(0.005));
        }
    }

    private double drawnShare(ProjectorPane pane, int height) {
        pane.resize(1_280, height);
        for (int frame = 0; frame < 2; frame++) {
            pane.show(sale, PhoneStatus.SEARCHING, Ledger.EMPTY, THREE_QUARTERS, 0);
            pane.applyCss();
            pane.layout();
        }
        return width(pane, ".goal > .bar") / width(pane, ".goal > .track");
    }

    private static double width(ProjectorPane pane, String selector) {
        return pane.lookup(selector).getLayoutBounds().getWidth();
    }
}

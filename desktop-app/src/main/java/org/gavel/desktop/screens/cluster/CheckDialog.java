package org.gavel.desktop.screens.cluster;

import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.check.AuctionCheck;
import org.gavel.desktop.model.check.CheckReport;
import org.gavel.desktop.model.faults.FaultJournal;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Runs "Check this auction", and shows its report. */
final class CheckDialog {
    private static final double WIDTH_EM = 44;

    private final Desk desk;
    private FaultJournal faults = new FaultJournal();
    /** The running check and its dialog, or null. */
    private AuctionCheck check;

    private Overlay waiting;

    CheckDialog(Desk desk) {
        this.desk = desk;
    }

    void onTick(Tick tick) {
        if (tick.reset()) {
            faults = new FaultJournal();
        }
        faults.absorb(tick.view());
        if (check != null && tick.reset()) {
            waiting.close();
        } else if (check != null) {
            check.update(tick.view()).ifPresent(report -> {
                waiting.close();
                show(report);
            });
        }
    }

    void open(String auctionId) {
        if (auctionId.isEmpty()) {
            desk.notify(Notice.of("There is no auction to check", "Start an auction, and bid in it."));
        } else if (desk.feed()
                .simulation()
                .filter(controls -> controls.dials().paused())
                .isPresent()) {
            desk.notify(Notice.of("The simulation is paused", "Resume it, so that the nodes can send their log."));
        } else if (check == null) {
            check = new AuctionCheck(desk.feed(), auctionId, desk.view().get(), faults);
            waiting = new Overlay(
                    ClusterIds.CHECKING,
                    "Checking " + auctionId + "…",
                    Labels.wrapping(
                            "The app is reading the log and the history, and waiting for the replicas' reports."),
                    WIDTH_EM);
            waiting.addButton("Cancel", () -> {});
            waiting.setOnClosed(() -> check = null);
            desk.overlays().show(waiting);
        }
    }

    void show(CheckReport report) {
        VBox rows = new VBox(10);
        report.items().forEach(item -> rows.getChildren().add(row(item)));
        Overlay overlay = new Overlay(ClusterIds.CHECK_REPORT, report.heading(), rows, WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }

    private static Label row(CheckReport.Item item) {
        return switch (item.mark()) {
            case FAILED -> callout(item, Feather.X_CIRCLE, "bad");
            case PASSED -> callout(item, Feather.CHECK_CIRCLE, "good");
            case UNCHECKED -> callout(item, Feather.HELP_CIRCLE, "warning");
            case NOTE -> Labels.wrapping(item.text());
        };
    }

    private static Label callout(CheckReport.Item item, Feather icon, String style) {
        Label label = Labels.wrapping(item.text(), "callout", style);
        label.setGraphic(new FontIcon(icon));
        label.setGraphicTextGap(10);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }
}

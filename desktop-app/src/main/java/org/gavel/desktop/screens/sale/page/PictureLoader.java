package org.gavel.desktop.screens.sale.page;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.Waiting;
import org.gavel.node.pictures.PictureFolder;
import org.gavel.node.pictures.PicturePublisher;
import org.gavel.node.pictures.PictureReport;
import org.gavel.protocol.auction.SaleWord;

/** Loads one folder of pictures, and publishes them to phones if a node serves them and the user is a clerk. */
final class PictureLoader {
    static final String ID = "publish-pictures";
    private static final double WIDTH_EM = 38;
    private static final double GAP_PX = 10;

    private final Desk desk;
    private final Pictures pictures;
    private final SaleModel sale;
    private final Label status = Labels.wrapping("Preparing the pictures…", "strong");
    private final ProgressBar progress = new ProgressBar(0);
    private final Label problems = Labels.wrapping("", "small");
    private Button stop;
    private Button close;
    private boolean open;

    PictureLoader(Desk desk, Pictures pictures, SaleModel sale) {
        this.desk = desk;
        this.pictures = pictures;
        this.sale = sale;
    }

    /** Loads one folder, or some picture files that lie in the same folder. */
    void load(List<Path> paths) {
        boolean whole = !PictureFolder.isPicture(paths.get(0));
        Path path = whole ? paths.get(0) : paths.get(0).toAbsolutePath().getParent();
        desk.preferences().set(desk.preferences().get().withPictures(path.toString()));
        pictures.from(path, desk.background(), desk.ui())
                .whenCompleteAsync(
                        (folder, failure) -> {
                            if (failure == null) {
                                loaded(whole ? folder : folder.only(paths));
                            } else {
                                desk.notify(Notice.warning(
                                        "No pictures", path + " cannot be read: " + Failures.message(failure)));
                            }
                        },
                        desk.ui());
    }

    private void loaded(PictureFolder folder) {
        int lots = folder.filesOf(sale.info().lots()).size();
        String obstacle = desk.phones().get().links().isEmpty()
                ? "the page for phones does not answer"
                : desk.readOnly()
                        ? "this app is read-only"
                        : sale.isClerk() || desk.event().isPresent() ? "" : "only a clerk can publish them";
        if (lots == 0) {
            desk.notify(Notice.warning(
                            "No picture matches a lot",
                            "Pictures in the folder: " + folder.size()
                                    + ". Name each by its lot's number, such as 12.jpg, or by a title that only one lot has.")
                    .withAction(
                            "Show why",
                            () -> showProblems(
                                    "No picture matches a lot",
                                    folder.problems(sale.info().lots()))));
        } else if (obstacle.isEmpty()) {
            publish(folder);
        } else {
            desk.notify(Notice.of(
                    lots + " of " + sale.rows().size() + " lots have a picture",
                    "They appear only on this computer and its projector view, because " + obstacle + "."));
        }
    }

    private void publish(PictureFolder folder) {
        PicturePublisher publisher = new PicturePublisher(desk.house());
        String saleId = sale.info().saleId();
        String title = sale.info().title();
        CompletableFuture<?> asClerk = sale.isClerk()
                ? CompletableFuture.completedFuture(null)
                : desk.house().say(saleId, SaleWord.clerk());
        Thread worker = desk.background()
                .named("publish-pictures")
                .newThread(() -> publish(asClerk, publisher, saleId, title, folder));
        status.setId(ID + "-status");
        progress.setMaxWidth(Double.MAX_VALUE);
        Visibility.show(false, problems);
        Overlay overlay =
                new Overlay(ID, "Pictures for phones", new VBox(GAP_PX, status, progress, problems), WIDTH_EM);
        stop = overlay.addButton("Stop", worker::interrupt);
        close = overlay.addButton("Continue in the background", () -> {});
        close.setId(Ids.no(ID));
        overlay.setDefault(close);
        overlay.setInitialFocus(close);
        overlay.setOnClosed(() -> open = false);
        open = true;
        desk.overlays().show(overlay);
        worker.start();
    }

    /** Runs on the worker's thread. */
    private void publish(
            CompletableFuture<?> asClerk,
            PicturePublisher publisher,
            String saleId,
            String title,
            PictureFolder folder) {
        try {
            Waiting.on(asClerk);
            PictureReport report = publisher.publishFolder(
                    saleId, folder, (done, total) -> desk.ui().execute(() -> showProgress(done, total)));
            String hint = report.lotsWithout().stream()
                    .findFirst()
                    .map(lot -> ". To add one, name it like " + lot + ".jpg and load the folder again.")
                    .orElse("");
            finishLater(report.summary(title) + hint, report.problems());
        } catch (InterruptedException e) {
            finishLater("Publishing was stopped", List.of("Load the folder again to publish the remaining pictures."));
        } catch (RuntimeException e) {
            finishLater("Not all pictures were published", List.of(LedgerModel.sentence(e)));
        }
    }

    private void showProgress(int done, int total) {
        status.setText("Scaling and sending: " + done + " of " + total + " pictures");
        progress.setProgress(total == 0 ? 1 : (double) done / total);
    }

    private void finishLater(String summary, List<String> lines) {
        desk.ui().execute(() -> finish(summary, lines));
    }

    private void finish(String summary, List<String> lines) {
        if (open) {
            status.setText(summary);
            problems.setText(String.join("\n", lines));
            close.setText("Close");
            close.requestFocus();
            Visibility.show(false, progress, stop);
            Visibility.show(!lines.isEmpty(), problems);
        } else if (lines.isEmpty()) {
            desk.notify(Notice.of("Pictures published", summary));
        } else if (lines.size() == 1) {
            desk.notify(Notice.warning(summary, lines.get(0)));
        } else {
            desk.notify(Notice.warning(summary, "There were " + lines.size() + " problems.")
                    .withAction("Show them", () -> showProblems(summary, lines)));
        }
    }

    private void showProblems(String summary, List<String> lines) {
        Overlay overlay = new Overlay(ID, summary, Labels.wrapping(String.join("\n", lines), "small"), WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }
}

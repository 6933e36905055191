package org.gavel.desktop.screens.sale.lots;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.image.ImageView;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.node.pictures.PictureException;
import org.gavel.node.pictures.PicturePublisher;
import org.gavel.node.pictures.PictureReport;
import org.gavel.node.pictures.PictureScaler;
import org.gavel.node.pictures.PictureSize;
import org.gavel.protocol.client.RefusedException;

/** Shows a lot's photo in the {@link LotEditor}, and remembers another choice until the lot is saved. */
final class LotPhotoField extends VBox {
    private final Desk desk;
    private final String saleId;
    private final Photo published;
    private final ImageView view = new ImageView();
    private final Label caption = Labels.of("", "small", "subtle");
    private final Button remove = new Button("Remove the photo");
    private Photo chosen;

    /** @param lot the lot's number, or an empty string for a new lot */
    LotPhotoField(Desk desk, String saleId, String lot) {
        this.desk = desk;
        this.saleId = saleId;
        getStyleClass().add("lot-photo");
        StackPane frame = new StackPane(caption, view);
        frame.getStyleClass().add("lot-photo-frame");
        view.setPreserveRatio(true);
        view.fitWidthProperty().bind(frame.widthProperty());
        view.fitHeightProperty().bind(frame.heightProperty());
        caption.setId(Ids.Sale.LOT_EDITOR + "-photo-name");
        Button choose = new Button("Choose a photo…");
        choose.setId(Ids.Sale.LOT_EDITOR + "-photo");
        choose.setMaxWidth(Double.MAX_VALUE);
        // A file chooser must not open during the key event that has pressed the button.
        choose.setOnAction(pressed -> desk.ui().execute(this::choose));
        remove.setId(Ids.Sale.LOT_EDITOR + "-no-photo");
        remove.setMaxWidth(Double.MAX_VALUE);
        remove.setOnAction(pressed -> show(Photo.NONE));
        getChildren().addAll(frame, choose, remove);
        published = new PublishedPhotos(desk).of(saleId, lot);
        show(published);
    }

    private void choose() {
        desk.withFile(
                FileChoice.toOpen(
                        "Choose the lot's photo",
                        new FileChooser.ExtensionFilter(
                                "Photos", "*.jpg", "*.jpeg", "*.png", "*.gif", "*.bmp", "*.JPG", "*.JPEG", "*.PNG"),
                        FileChoice.ALL_FILES),
                file -> show(new Photo.Local(file)));
    }

    private void show(Photo photo) {
        chosen = photo;
        view.setImage(null);
        caption.visibleProperty().unbind();
        caption.setVisible(true);
        caption.setText(
                photo instanceof Photo.Local local
                        ? local.file().getFileName().toString()
                        : photo == Photo.NONE ? "No photo" : "");
        remove.setDisable(photo == Photo.NONE);
        photo.load(PictureSize.SMALL).thenAccept(image -> {
            if (photo == chosen && image != null) {
                caption.visibleProperty().bind(image.widthProperty().isEqualTo(0));
                view.setImage(image);
            }
        });
    }

    /** Fails if the chosen file is no usable picture. */
    CompletableFuture<Void> check() {
        return chosen instanceof Photo.Local local
                ? CompletableFuture.completedFuture(local.file()).thenComposeAsync(LotPhotoField::decode)
                : CompletableFuture.completedFuture(null);
    }

    private static CompletableFuture<Void> decode(Path file) {
        try {
            PictureScaler.scale(file);
            return CompletableFuture.completedFuture(null);
        } catch (PictureException e) {
            return CompletableFuture.failedFuture(
                    new RefusedException("the photo " + file.getFileName() + " cannot be used: " + e.getMessage()));
        }
    }

    /** Publishes or removes the photo, if the user has asked for either. */
    CompletableFuture<Void> save(String lot) {
        if (chosen instanceof Photo.Local local) {
            return publish(new PicturePublisher(desk.house()), lot, local.file());
        }
        return chosen == published
                ? CompletableFuture.completedFuture(null)
                : desk.house().setPictures(saleId, Map.of(lot, ""));
    }

    private CompletableFuture<Void> publish(PicturePublisher publisher, String lot, Path file) {
        return desk.background().call(() -> {
            PictureReport report = publisher.publishFile(saleId, lot, file);
            if (report.given() == 0) {
                throw new RefusedException(report.problems().get(0));
            }
            return null;
        });
    }
}

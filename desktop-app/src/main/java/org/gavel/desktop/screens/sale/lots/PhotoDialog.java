package org.gavel.desktop.screens.sale.lots;

import javafx.scene.control.Button;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.pictures.PictureSize;

/** Shows a lot's photo at a size that fills most of the window. */
final class PhotoDialog {
    static final String ID = "photo";
    private static final double WIDTH_EM = 60;
    /** The rest of the window's height is left to the heading and the button. */
    private static final double HEIGHT_SHARE = 0.65;

    private PhotoDialog() {}

    /** Opens the dialog once the photo has loaded. */
    static void open(Desk desk, String title, Photo photo) {
        photo.load(PictureSize.LARGE).thenAccept(image -> {
            if (image == null || image.isError()) {
                desk.notify(Notice.warning("No photo", "The photo could not be loaded. Try again in a moment."));
            } else {
                show(desk, title, image);
            }
        });
    }

    private static void show(Desk desk, String title, Image image) {
        ImageView view = new ImageView(image);
        view.setPreserveRatio(true);
        view.setAccessibleText("Photo of " + title);
        StackPane frame = new StackPane(view);
        frame.setMinWidth(0);
        view.fitWidthProperty().bind(frame.widthProperty());
        view.setFitHeight(desk.window().getHeight() * HEIGHT_SHARE);
        frame.setMinHeight(view.getFitHeight());
        Overlay overlay = new Overlay(ID, ReadingOrder.leftToRight(title), frame, WIDTH_EM);
        Button close = overlay.addButton("Close", () -> {});
        close.setId(Ids.no(ID));
        overlay.setDefault(close);
        desk.overlays().show(overlay);
    }
}

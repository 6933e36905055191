package org.gavel.desktop.screens.bidform;

import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Rectangle;
import org.gavel.node.pictures.PictureSize;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The first photos of a sale, as a row of squares. */
public final class Thumbnails extends HBox {
    static final int COUNT = 3;
    private static final double CORNER_PX = 10;

    private final double sidePx;
    private List<Photo> shown;

    public Thumbnails(double sidePx) {
        this.sidePx = sidePx;
        getStyleClass().add("thumbnails");
    }

    /**
     * Shows the photos, or one empty frame if there is none.
     *
     * @param most how many photos any sale of the list has at most, so that all titles line up
     */
    public void show(List<Photo> photos, int most) {
        int places = Math.max(1, most);
        if (photos.equals(shown) && places == getChildren().size()) {
            return;
        }
        shown = photos;
        getChildren().clear();
        for (int i = 0; i < places; i++) {
            Node frame = thumbnail(i < photos.size() ? photos.get(i) : Photo.NONE);
            frame.setVisible(i == 0 || i < photos.size());
            getChildren().add(frame);
        }
    }

    private Node thumbnail(Photo photo) {
        StackPane frame = new StackPane(new FontIcon(Feather.IMAGE));
        frame.getStyleClass().add("thumbnail");
        frame.setMinSize(sidePx, sidePx);
        frame.setMaxSize(sidePx, sidePx);
        photo.load(PictureSize.SMALL).thenAccept(image -> {
            if (image != null && !image.isError()) {
                frame.getChildren().setAll(square(image));
            }
        });
        return frame;
    }

    private Node square(Image image) {
        double side = Math.min(image.getWidth(), image.getHeight());
        ImageView view = new ImageView(image);
        view.setViewport(new Rectangle2D((image.getWidth() - side) / 2, (image.getHeight() - side) / 2, side, side));
        view.setFitWidth(sidePx);
        view.setFitHeight(sidePx);
        Rectangle clip = new Rectangle(sidePx, sidePx);
        clip.setArcWidth(CORNER_PX);
        clip.setArcHeight(CORNER_PX);
        view.setClip(clip);
        return view;
    }
}

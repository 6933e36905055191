package org.gavel.desktop.screens.bidform;

import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.image.ImageView;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.shape.Rectangle;
import javafx.scene.transform.Scale;
import org.gavel.node.pictures.PictureSize;

/** Shows an item's photo, or else its drawing, or else a parcel on a colour that depends on the title. */
public final class ItemPicture extends Region {
    private static final double CORNER_PX = 14;
    private static final int HUES = 12;

    private final Rectangle ground = new Rectangle();
    private final Group drawing = new Group();
    private final Scale scale = new Scale();
    private final ImageView photo = new ImageView();
    private String title;
    private Photo source;

    public ItemPicture() {
        getStyleClass().add("item-picture");
        ground.setArcWidth(CORNER_PX);
        ground.setArcHeight(CORNER_PX);
        drawing.getTransforms().add(scale);
        photo.setPreserveRatio(true);
        getChildren().addAll(ground, drawing, photo);
        getChildren().forEach(part -> part.setManaged(false));
    }

    void show(ItemView.About item) {
        if (item.title().equals(title) && item.photo().equals(source)) {
            return;
        }
        title = item.title();
        source = item.photo();
        Optional<Drawing> own = item.sample() ? Drawing.of(title) : Optional.empty();
        ground.setFill(own.map(Drawing::background)
                .orElseGet(() -> Color.hsb(Math.floorMod(title.hashCode(), HUES) * 360.0 / HUES, 0.08, 0.94)));
        drawing.getChildren().setAll(own.orElseGet(Drawing::placeholder).shapes());
        photo.setImage(null);
        source.load(PictureSize.SMALL).thenAccept(image -> {
            if (image != null && item.photo().equals(source)) {
                photo.setImage(image);
                image.widthProperty().addListener((property, was, now) -> requestLayout());
                requestLayout();
            }
        });
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        ground.setWidth(getWidth());
        ground.setHeight(getHeight());
        double factor = Math.min(getWidth() / Drawing.WIDTH, getHeight() / Drawing.HEIGHT);
        scale.setX(factor);
        scale.setY(factor);
        drawing.setLayoutX((getWidth() - factor * Drawing.WIDTH) / 2);
        drawing.setLayoutY((getHeight() - factor * Drawing.HEIGHT) / 2);
        // The drawing stays while a photo loads, and if it cannot be read.
        drawing.setVisible(photo.getImage() == null || photo.getImage().getWidth() == 0);
        photo.setFitWidth(getWidth());
        photo.setFitHeight(getHeight());
        Bounds size = photo.getLayoutBounds();
        photo.relocate((getWidth() - size.getWidth()) / 2, (getHeight() - size.getHeight()) / 2);
    }
}

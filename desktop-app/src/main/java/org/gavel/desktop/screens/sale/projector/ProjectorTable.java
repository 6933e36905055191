package org.gavel.desktop.screens.sale.projector;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.pictures.PictureSize;
import org.gavel.protocol.client.LotInfo;

/** Draws a {@link ProjectorPage}, with a photo for each lot, and marks a lot for a moment when its price changes. */
final class ProjectorTable extends VBox {
    private static final PseudoClass FRESH = PseudoClass.getPseudoClass("fresh");
    private static final PseudoClass QUIET = PseudoClass.getPseudoClass("quiet");
    private static final long FRESH_MS = 4_000;

    /** The photo's height as a share of its row's, and its width as a multiple of that height. */
    private static final double PHOTO_SHARE = 0.84;

    private static final double PHOTO_ASPECT = 1.5;
    private static final double PHOTO_CORNER = 0.16;

    private final FittedLabel caption = new FittedLabel("room-caption", 2, 50);
    private final Label bidderHeading = Labels.untruncated("", "room-caption");
    private final Label priceHeading = Labels.untruncated("", "room-caption");
    private final StackPane headingCell = priceCell(priceHeading);
    private final List<LotLine> rows =
            Stream.generate(LotLine::new).limit(ProjectorPage.LINES).toList();
    private double scale = 1;

    ProjectorTable() {
        getStyleClass().addAll("room-card", "room-table");
        HBox.setHgrow(caption, Priority.ALWAYS);
        HBox head = new HBox(caption, bidderHeading, headingCell);
        head.getStyleClass().addAll("room-row", "room-headings");
        head.setMinHeight(USE_PREF_SIZE);
        getChildren().add(head);
        getChildren().addAll(rows);
        setMinSize(0, 0);
        rows.get(0).heightProperty().addListener((property, before, now) -> sizePhotos());
    }

    /** Makes the text and the photos smaller by a factor of up to 1. */
    void setScale(double factor) {
        if (factor != scale) {
            scale = factor;
            setStyle("-fx-font-size: " + factor + "em;");
            sizePhotos();
        }
    }

    /** The rows' heights may differ by a pixel, which must not shift their columns. */
    private void sizePhotos() {
        rows.forEach(row -> row.sizePhoto(rows.get(0).getHeight() * PHOTO_SHARE * scale * scale));
    }

    /** A strut gives the column its usual width, and a longer price widens it instead of being cut. */
    private static StackPane priceCell(Node... parts) {
        HBox price = new HBox(parts);
        price.getStyleClass().add("room-price-cell");
        price.setMaxHeight(USE_PREF_SIZE);
        Region strut = new Region();
        strut.getStyleClass().add("room-price-strut");
        StackPane cell = new StackPane(strut, price);
        cell.setMinWidth(USE_PREF_SIZE);
        return cell;
    }

    /** @param hasPhotos whether any lot of the sale has a photo, so that every page has a column for them */
    void show(ProjectorPage page, Function<LotInfo, Photo> photos, boolean hasPhotos, long nowMs) {
        caption.setText(page.caption());
        bidderHeading.setText(page.bidderHeading());
        priceHeading.setText(page.priceHeading());
        boolean hasClocks = page.lines().stream().anyMatch(line -> !line.clock().isEmpty());
        for (int i = 0; i < rows.size(); i++) {
            LotLine row = rows.get(i);
            row.setVisible(i < page.lines().size());
            if (row.isVisible()) {
                Visibility.show(hasClocks, row.clock);
                row.show(page.lines().get(i), nowMs);
                row.showPhoto(photos.apply(page.lines().get(i).lot()), hasPhotos, nowMs);
            }
        }
    }

    /**
     * Gives all prices the width of the longest, so that no paddle seems to belong to an amount, and likewise the lots'
     * numbers.
     */
    @Override
    protected void layoutChildren() {
        double width = rows.stream()
                .filter(Node::isVisible)
                .flatMap(row -> row.cell.getChildren().stream())
                .mapToDouble(part -> Math.ceil(part.prefWidth(-1)))
                .max()
                .orElse(0);
        headingCell.setPrefWidth(width);
        rows.forEach(row -> row.cell.setPrefWidth(width));
        double numberWidth = rows.stream()
                .filter(Node::isVisible)
                .mapToDouble(row -> Math.ceil(Math.max(row.number.minWidth(-1), row.number.prefWidth(-1))))
                .max()
                .orElse(0);
        rows.forEach(row -> row.numberCell.setPrefWidth(numberWidth));
        super.layoutChildren();
    }

    /** One row. All rows share the table's height equally. */
    private static final class LotLine extends HBox {
        private static final long RETRY_MS = 2_000;

        /** A longer title is set smaller, so that two lines of it fit the row. */
        private static final int SHORT_TITLE_CHARS = 20;

        private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");

        private final ImageView picture = new ImageView();
        private final Rectangle corners = new Rectangle();
        private final Region frame = new Pane(picture);
        private final Label number = Labels.untruncated("", "room-cell-lot");
        private final StackPane numberCell = new StackPane(number);
        /** Below half its size, the beginning of a title is of more use to the room than all of it. */
        private final FittedLabel title = new FittedLabel("room-cell-name", 2, 50);

        private final Label clock = Labels.untruncated("", "room-cell-clock");
        private final Label bidder = Labels.of("", "room-cell-paddle");
        private final Label prefix = Labels.untruncated("", "room-cell-prefix");
        private final Label price = Labels.untruncated("", "room-cell-price");
        private final StackPane cell = priceCell(prefix, price);
        private ProjectorPage.Line shown;
        private long freshUntilMs;
        private Photo photo = Photo.NONE;
        private CompletableFuture<Image> loading = CompletableFuture.completedFuture(null);
        private long askedMs;

        LotLine() {
            getStyleClass().addAll("room-row", "room-line");
            setMinHeight(0);
            setPrefHeight(0);
            VBox.setVgrow(this, Priority.ALWAYS);
            HBox.setHgrow(title, Priority.ALWAYS);
            picture.setSmooth(true);
            frame.setClip(corners);
            frame.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
            frame.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
            numberCell.setMinWidth(USE_PREF_SIZE);
            numberCell.setAlignment(Pos.CENTER_RIGHT);
            getChildren().addAll(frame, numberCell, clock, title, bidder, cell);
        }

        void sizePhoto(double height) {
            frame.setPrefSize(height * PHOTO_ASPECT, height);
            picture.setFitWidth(height * PHOTO_ASPECT);
            picture.setFitHeight(height);
            corners.setWidth(height * PHOTO_ASPECT);
            corners.setHeight(height);
            corners.setArcWidth(height * PHOTO_CORNER);
            corners.setArcHeight(height * PHOTO_CORNER);
        }

        void show(ProjectorPage.Line line, long nowMs) {
            boolean sameLot =
                    shown != null && shown.lot().lot().equals(line.lot().lot());
            if (!sameLot) {
                freshUntilMs = 0;
            } else if (line.lot().bids() > shown.lot().bids()
                    || line.lot().soldCents() > shown.lot().soldCents()) {
                freshUntilMs = nowMs + FRESH_MS;
            }
            shown = line;
            pseudoClassStateChanged(FRESH, nowMs < freshUntilMs);
            pseudoClassStateChanged(QUIET, line.isQuiet());
            pseudoClassStateChanged(LONG, line.lot().title().length() > SHORT_TITLE_CHARS);
            number.setText(ReadingOrder.leftToRight(line.lot().lot()));
            title.setText(line.lot().title());
            clock.setText(line.clock());
            bidder.setText(ReadingOrder.leftToRight(line.bidder()));
            bidder.setMinWidth(line.lot().isOpen() ? USE_PREF_SIZE : 0); // Only a winner's name may be cut.
            prefix.setText(line.prefix());
            price.setText(line.price());
            Visibility.show(!line.prefix().isEmpty(), prefix);
        }

        void showPhoto(Photo wanted, boolean hasColumn, long nowMs) {
            Visibility.show(hasColumn, frame);
            boolean failed = loading.isDone() && loading.getNow(null) == null && nowMs - askedMs > RETRY_MS;
            if (!wanted.equals(photo) || failed) {
                photo = wanted;
                askedMs = nowMs;
                loading = photo.load(PictureSize.SMALL);
            }
            Image image = loading.getNow(null);
            boolean isReady = image != null && !image.isError() && image.getWidth() > 0;
            picture.setImage(isReady ? image : null);
            if (isReady) {
                // The middle of the photo fills the frame.
                double width = Math.min(image.getWidth(), image.getHeight() * PHOTO_ASPECT);
                double height = width / PHOTO_ASPECT;
                picture.setViewport(new Rectangle2D(
                        (image.getWidth() - width) / 2, (image.getHeight() - height) / 2, width, height));
            }
        }
    }
}

package org.gavel.desktop.screens.sale.projector;

import java.util.Locale;
import java.util.function.Function;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.TextAlignment;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventProfile;

/** Draws the projector view. The font size scales with the height, and the price's digits take a tenth of it. */
final class ProjectorPane extends VBox {
    /** The size of one em in the style sheet, as a share of the height. */
    private static final double EM_SHARE = 1 / 40.0;
    /** The style class that enlarges the text when there is no picture. */
    private static final String NO_PICTURE = "alone";

    private static final PseudoClass WITH_CODE = PseudoClass.getPseudoClass("with-code");
    private static final double PICTURE_SHARE = 0.42;
    private static final double PICTURE_SHARE_BESIDE_CODE = 0.27;
    /** The side of the QR code as a share of the height. A phone scans a code from about ten times its width. */
    private static final double CODE_SHARE = 0.385;

    private static final double CODE_SHARE_BEFORE_START = 0.5;

    /**
     * On a screen that is narrower than this, the heading and the table are smaller, so that the titles keep their
     * room.
     */
    private static final double WIDE_ASPECT = 1.75;

    /** The code's side is at most this multiple of its share of the width, which leaves room on a 4:3 screen. */
    private static final double CODE_WIDTH_FACTOR = 0.7;

    /** A closing time with a date wraps at this share of the width, which leaves room for the heading. */
    private static final double CLOSES_SHARE_MAX = 0.28;

    private final Pictures pictures;
    private final AppClock appClock;
    private final Function<Locale, GuestLanguage> languages;
    private final FittedLabel head = new FittedLabel("room-head", 1.5, 30);
    private final Label clock = Labels.untruncated("", "room-clock");
    private final FittedLabel title = new FittedLabel("room-title", 5, 30);
    private final Label price = Labels.untruncated("", "room-price");
    private final FittedLabel paddle = new FittedLabel("room-paddle", 1, 40);
    private final Label bidder = Labels.of("", "room-bidder");
    private final FittedLabel call = new FittedLabel("room-call", 1, 40);
    private final FittedLabel next = new FittedLabel("room-next", 2, 50);
    private final ImageView picture = new ImageView();
    private final StackPane frame = new StackPane(picture);
    private final Label closes = Labels.wrapping("", "room-quiet");
    private final HBox top = new HBox(head, closes, clock);
    private final ProjectorTable table = new ProjectorTable();
    private final ProjectorTotal total = new ProjectorTotal();
    private final ProjectorCode code = new ProjectorCode();

    ProjectorPane(Pictures pictures, AppClock appClock) {
        this(pictures, appClock, GuestLanguage::of);
    }

    ProjectorPane(Pictures pictures, AppClock appClock, Function<Locale, GuestLanguage> languages) {
        this.appClock = appClock;
        this.languages = languages;
        this.pictures = pictures;
        getStyleClass().addAll("gavel", "room-screen");
        getStylesheets().add(ProjectorPane.class.getResource("projector.css").toExternalForm());
        price.setId(Ids.Sale.ROOM_PRICE);
        HBox.setHgrow(head, Priority.ALWAYS);
        next.setMinHeight(USE_PREF_SIZE);
        bidder.setWrapText(true);
        picture.setPreserveRatio(true);
        picture.setSmooth(true);
        frame.setMinHeight(0);
        frame.setMinWidth(0);
        VBox.setVgrow(table, Priority.ALWAYS);
        top.getStyleClass().add("room-top");
        top.setAlignment(Pos.CENTER_LEFT);
        top.setMinHeight(USE_PREF_SIZE);
        closes.setTextAlignment(TextAlignment.RIGHT);
        closes.maxWidthProperty().bind(widthProperty().multiply(CLOSES_SHARE_MAX));
        VBox details = new VBox(title, price, new VBox(paddle, bidder), call);
        details.getStyleClass().add("room-told");
        details.setAlignment(Pos.CENTER_LEFT);
        details.setPrefWidth(0); // The price keeps its width, and the picture shrinks if it must.
        HBox.setHgrow(details, Priority.ALWAYS);
        HBox middle = new HBox(frame, details);
        middle.getStyleClass().add("room-middle");
        middle.setMinHeight(0);
        VBox.setVgrow(middle, Priority.ALWAYS);
        VBox main = new VBox(middle, table);
        main.setMinSize(0, 0);
        main.setPrefSize(0, 0);
        HBox.setHgrow(main, Priority.ALWAYS);
        HBox columns = new HBox(main, code);
        columns.getStyleClass().add("room-columns");
        columns.setMinHeight(0);
        VBox.setVgrow(columns, Priority.ALWAYS);
        getChildren().addAll(top, columns, next, total);
        heightProperty()
                .addListener(
                        (property, was, now) -> setStyle("-fx-font-size: " + now.doubleValue() * EM_SHARE + "px;"));
        picture.fitWidthProperty().bind(frame.widthProperty());
        picture.fitHeightProperty().bind(middle.heightProperty());
    }

    void show(SaleModel sale, PhoneStatus phones, Ledger ledger, EventTotals totals, long nowMs) {
        EventProfile event = phones.directory().event();
        GuestLanguage words = languages.apply(event.locale());
        SaleInfo info = sale.info();
        code.show(
                words,
                sale.isOver() || ledger.isCancelled(info.saleId()) ? PhoneStatus.SEARCHING : phones,
                info.saleId());
        pseudoClassStateChanged(WITH_CODE, code.isVisible());
        boolean isPrepared = info.phase() == SalePhase.PREPARED;
        total.show(words, isPrepared ? EventTotals.UNKNOWN : totals);
        double scale = Math.min(1, getWidth() / Math.max(1, getHeight()) / WIDE_ASPECT);
        table.setScale(scale);
        top.setStyle("-fx-font-size: " + scale + "em;");
        code.setSide(Math.floor((isPrepared ? CODE_SHARE_BEFORE_START : CODE_SHARE)
                * Math.min(getHeight(), getWidth() * CODE_WIDTH_FACTOR)));
        frame.setPrefWidth(getWidth() * (code.isVisible() ? PICTURE_SHARE_BESIDE_CODE : PICTURE_SHARE));
        // Until the settings have been read, it is unknown whether the room may see names.
        boolean paddlesOnly = event.showsPaddlesOnly() || phones.equals(PhoneStatus.SEARCHING);
        ProjectorView view = ProjectorView.of(words, paddlesOnly, sale, ledger, nowMs, appClock.now());
        if (!view.page().lines().isEmpty()) {
            boolean hasPhotos = info.lots().stream().anyMatch(lot -> pictures.photo(info, lot) != Photo.NONE);
            table.show(view.page(), lot -> pictures.photo(info, lot), hasPhotos, nowMs);
        }
        show(view, view.lot() == null ? null : pictures.of(sale.info(), view.lot()));
    }

    private void show(ProjectorView view, Image image) {
        head.setText(view.head());
        closes.setText(view.closes());
        clock.setText(view.clock());
        title.setText(view.title());
        price.setText(view.price());
        paddle.setText(view.paddle());
        bidder.setText(ReadingOrder.leftToRight(view.name()));
        call.setText(view.call());
        next.setText(view.next());
        picture.setImage(image);
        Visibility.show(image != null, frame);
        getStyleClass().remove(NO_PICTURE);
        if (image == null) {
            getStyleClass().add(NO_PICTURE);
        }
        boolean hasTable = !view.page().lines().isEmpty();
        Visibility.show(hasTable, table);
        Visibility.show(!hasTable, title.getParent().getParent());
        Visibility.show(!view.next().isEmpty(), next);
    }
}

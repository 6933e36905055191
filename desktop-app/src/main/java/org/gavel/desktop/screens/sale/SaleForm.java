package org.gavel.desktop.screens.sale;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.catalogue.lots.Lot;
import org.gavel.node.catalogue.lots.LotList;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.ItemInfo;

/** The form for a new sale: the organiser's lot list, a preview of it, and the terms of the sale. */
public final class SaleForm extends HBox {
    private static final double SIDE_SHARE = 0.44;
    private static final double NOTES_SHARE = 0.3;

    private final Desk desk;
    private final SaleDraft draft = new SaleDraft();
    private final TextField title = field(Ids.Sale.FORM_TITLE, "Title");
    private final TextField each = field(Ids.Sale.FORM_EACH, "How long a lot is open");
    private final TextField stagger = field(Ids.Sale.FORM_STAGGER, "Time between the closing of one lot and the next");
    private final TextField softClose =
            field(Ids.Sale.FORM_SOFT, "Soft close: a bid within this time of the end resets the clock to this time");
    private final TextField premium = field(Ids.Sale.FORM_PREMIUM, "Buyer's premium, in per cent");
    private final TextField currency = field(Ids.Sale.FORM_CURRENCY, "Currency symbol");
    private final ChoiceBox<String> decimals = new ChoiceBox<>();
    private final Label eachLabel = new Label();
    private final Label staggerLabel = new Label("Gap between lots");
    private final Label softCloseLabel = new Label("Soft close");
    private final Label listStatus = Labels.wrapping("");
    private final Label message = Labels.wrapping("");
    private final TableView<Lot> lots = new TableView<>();
    private final Button choose = new Button("Choose lot list…");
    private final Button open = new Button("Open the sale");
    private final Map<SaleWay, RadioButton> ways = new EnumMap<>(SaleWay.class);
    /** The progress message while a request is in flight; empty while the user can edit the form. */
    private String progress = "";

    /**
     * @param onOpen called when the user submits the form
     * @param onCancel called when the user cancels
     */
    public SaleForm(Desk desk, Consumer<SaleForm> onOpen, Runnable onCancel) {
        super();
        this.desk = desk;
        setId(Ids.Sale.FORM);
        getStyleClass().addAll("content", "sale-form");
        VBox fields = new VBox(listRow(), wayRow(), terms());
        fields.getStyleClass().add("start-form");
        message.setId(Ids.Sale.FORM_MESSAGE);
        listStatus.setId(Ids.Sale.FORM_UNDERSTOOD);
        ScrollPane scroll = new ScrollPane(fields);
        scroll.getStyleClass().add("room");
        scroll.setFitToWidth(true);
        scroll.setMinSize(0, 0);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox left = new VBox(Labels.of("Sell many lots", "title"), scroll, message, buttons(onOpen, onCancel));
        left.getStyleClass().add("start-form");
        left.prefWidthProperty().bind(widthProperty().multiply(SIDE_SHARE));
        left.setMinWidth(USE_PREF_SIZE);
        ScrollPane mistakes = new ScrollPane(listStatus);
        mistakes.getStyleClass().add("room");
        mistakes.setFitToWidth(true);
        mistakes.prefViewportHeightProperty()
                .bind(Bindings.createDoubleBinding(
                        () -> Math.min(listStatus.getHeight(), getHeight() * (lots.isManaged() ? NOTES_SHARE : 1)),
                        listStatus.heightProperty(),
                        heightProperty(),
                        lots.managedProperty()));
        mistakes.setMinHeight(USE_PREF_SIZE);
        VBox right = new VBox(mistakes, lots);
        right.getStyleClass().add("board-side");
        right.setMinWidth(0);
        right.setPrefWidth(0);
        HBox.setHgrow(right, Priority.ALWAYS);
        VBox.setVgrow(lots, Priority.ALWAYS);
        columns();
        getChildren().addAll(left, right);
        VBox.setVgrow(this, Priority.ALWAYS);
        ListReader.accept(this, this::read);
        choose(SaleWay.LIVE);
        refresh();
    }

    private static TextField field(String id, String text) {
        TextField field = new TextField();
        field.setId(id);
        field.setAccessibleText(text);
        return field;
    }

    private VBox listRow() {
        choose.setId(Ids.Sale.FORM_LIST);
        choose.getStyleClass().add("accent");
        choose.setOnAction(event -> ListReader.choose(desk, this::read));
        Button example = new Button("Try an example");
        example.setId(Ids.Sale.FORM_EXAMPLE);
        example.setOnAction(event -> example());
        HBox buttons = new HBox(choose, example);
        buttons.getStyleClass().add("row");
        Label help = Labels.wrapping(
                "Choose or drop an .xlsx or CSV file. It can have columns such as lot, title, start price, reserve and seller, in any order.",
                "subtle");
        decimals.getItems().setAll("Detect number format", "Numbers like 1.250,00", "Numbers like 1,250.00");
        decimals.setValue(decimals.getItems().get(0));
        decimals.setMinWidth(USE_PREF_SIZE);
        decimals.getStyleClass().add("decimals");
        decimals.setAccessibleText("Number format of the list");
        decimals.valueProperty().addListener((property, was, now) -> {
            if (draft.file() != null) {
                read(draft.file());
            }
        });
        VBox all = new VBox(buttons, help, decimals);
        all.getStyleClass().add("start-form");
        return all;
    }

    private char decimalMark() {
        return "\0,.".charAt(decimals.getItems().indexOf(decimals.getValue()));
    }

    private VBox wayRow() {
        ToggleGroup group = new ToggleGroup();
        VBox all = new VBox();
        all.getStyleClass().add("start-form");
        Map<SaleWay, String> labels = Map.of(
                SaleWay.LIVE,
                "Live: an auctioneer calls one lot after another",
                SaleWay.TIMED,
                "Timed: lots open one at a time, on a timer",
                SaleWay.SILENT,
                "Silent: all lots are open at once");
        for (SaleWay way : SaleWay.values()) {
            RadioButton button = new RadioButton(labels.get(way));
            button.setId(Ids.Sale.way(way.word()));
            button.setWrapText(true);
            button.setToggleGroup(group);
            button.setOnAction(event -> choose(way));
            ways.put(way, button);
            all.getChildren().add(button);
        }
        return all;
    }

    private GridPane terms() {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("fields");
        grid.addRow(0, new Label("Title"), title);
        grid.addRow(1, eachLabel, each);
        grid.addRow(2, staggerLabel, stagger);
        grid.addRow(3, softCloseLabel, softClose);
        grid.addRow(4, new Label("Premium, %"), premium);
        grid.addRow(5, new Label("Currency"), currency);
        stagger.setText("30s");
        softClose.setText("30s");
        currency.setPromptText("For example € or EUR");
        premium.setPromptText("None");
        grid.getChildren().stream().filter(Label.class::isInstance).forEach(label -> ((Label) label)
                .setMinWidth(USE_PREF_SIZE));
        GridPane.setHgrow(title, Priority.ALWAYS);
        title.textProperty().addListener((property, was, now) -> changed(() -> draft.title(now)));
        each.textProperty().addListener((property, was, now) -> changed(() -> draft.each(now)));
        stagger.textProperty().addListener((property, was, now) -> changed(() -> draft.stagger(now)));
        softClose.textProperty().addListener((property, was, now) -> changed(() -> draft.softClose(now)));
        premium.textProperty().addListener((property, was, now) -> changed(() -> draft.premium(now)));
        currency.textProperty().addListener((property, was, now) -> changed(() -> draft.currency(now)));
        return grid;
    }

    private HBox buttons(Consumer<SaleForm> onOpen, Runnable onCancel) {
        Button cancel = new Button("Cancel");
        cancel.setId(Ids.Sale.FORM_CANCEL);
        cancel.setCancelButton(true);
        cancel.setOnAction(event -> onCancel.run());
        open.setId(Ids.Sale.FORM_OPEN);
        open.getStyleClass().add("accent");
        open.setOnAction(event -> onOpen.accept(this));
        HBox row = new HBox(cancel, open);
        row.setAlignment(Pos.CENTER_RIGHT);
        row.getStyleClass().add("row");
        return row;
    }

    private void columns() {
        lots.setId(Ids.Sale.FORM_LOTS);
        lots.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        column("Lot", 60, Lot::lot);
        column("Title", 240, Lot::title);
        column("Start", 80, lot -> amount(lot.startPriceCents()));
        column("Reserve", 105, lot -> amount(lot.reserveCents()));
        column("Seller", 90, lot -> lot.seller() == null ? "" : lot.seller());
    }

    private static String amount(Long cents) {
        return cents == null ? "" : MoneyFormat.PLAIN.format(cents);
    }

    private void column(String name, double width, Function<Lot, String> text) {
        TableColumn<Lot, String> column = new TableColumn<>(name);
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue())));
        column.setSortable(false);
        column.setPrefWidth(width);
        lots.getColumns().add(column);
    }

    // ---------------------------------------------------------------- user actions

    /** Reads a lot list that was dropped or chosen. */
    public void read(Path file) {
        message.setText("Reading " + file.getFileName() + "…");
        ListReader.read(desk, file, decimalMark(), this::onListRead);
    }

    private void onListRead(ListReader.Read read) {
        if (read.list() == null) {
            draft.setListErrors(read.file(), read.mistakes());
        } else {
            draft.setList(read.file(), read.list());
        }
        title.setPromptText(draft.titleOrFile());
        refresh();
    }

    /** Uses the cluster's catalogue as the lot list, so that a sale can be tried without a file. */
    private void example() {
        List<Lot> example = new ArrayList<>();
        if (desk.view().get().market().list() != null) {
            for (ItemInfo item : desk.view().get().market().list().items()) {
                example.add(new Lot(
                        Integer.toString(example.size() + 1),
                        item.title(),
                        item.description(),
                        item.startPriceCents(),
                        null,
                        item.reserveCents(),
                        null,
                        null,
                        0));
            }
        }
        if (example.isEmpty()) {
            draft.setListErrors(null, "The cluster's catalogue has no items available. Choose your own lot list.");
        } else {
            draft.setList(null, new LotList(example, List.of()));
        }
        title.setPromptText(draft.titleOrFile());
        refresh();
    }

    private void choose(SaleWay way) {
        ways.get(way).setSelected(true);
        draft.way(way);
        each.setText(SaleDraft.usualTime(way).orElse(""));
        eachLabel.setText(way == SaleWay.SILENT ? "First lot ends in" : "Time per lot");
        refresh();
    }

    private void changed(Runnable change) {
        change.run();
        refresh();
    }

    private void refresh() {
        boolean timed = draft.way() != SaleWay.LIVE;
        Visibility.show(timed, eachLabel, each, softCloseLabel, softClose);
        Visibility.show(draft.way() == SaleWay.SILENT, staggerLabel, stagger);
        boolean listed = draft.list() != null;
        Visibility.show(!draft.listErrors().isEmpty() || decimalMark() != 0, decimals);
        listStatus.setText(
                listed
                        ? draft.summary()
                                + (draft.list().notes().isEmpty()
                                        ? ""
                                        : "\n" + String.join("\n", draft.list().notes()))
                        : draft.listErrors());
        listStatus.getStyleClass().setAll("label", listed ? "good" : "trouble");
        Visibility.show(listed, lots);
        if (listed && lots.getItems() != draft.list().lots()) {
            lots.getItems().setAll(draft.list().lots());
        }
        String complaint = draft.firstError();
        boolean inFlight = !progress.isEmpty();
        showMessage(inFlight ? progress : complaint, !inFlight && listed && !complaint.isEmpty());
        open.setDisable(inFlight || !complaint.isEmpty());
    }

    private void showMessage(String sentence, boolean isError) {
        message.setText(sentence);
        message.getStyleClass().setAll("label", isError ? "trouble" : "subtle");
    }

    // ---------------------------------------------------------------- starting the sale

    /**
     * Disables submission until the answer arrives.
     *
     * @param text the progress message
     */
    void showProgress(String text) {
        progress = text;
        refresh();
    }

    void failed(String sentence) {
        progress = "";
        refresh();
        showMessage(sentence, true);
    }

    SaleDraft draft() {
        return draft;
    }

    /** Requests the keyboard focus. */
    public void focus() {
        applyCss(); // Until CSS is applied, the scroll pane's content has no scene and cannot take the focus.
        choose.requestFocus();
    }
}

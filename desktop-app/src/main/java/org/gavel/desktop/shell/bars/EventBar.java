package org.gavel.desktop.shell.bars;

import java.util.List;
import java.util.Locale;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.screens.hosting.BackupDialogs;
import org.gavel.desktop.screens.hosting.EndingDialogs;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.screens.ledger.EventSettingsDialog;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;

/** The header of an event's workspace: its title and menu, the state of the bidding, the projector and the user. */
public final class EventBar {
    private final Desk desk;
    private final SaleControls sales;
    private Content shown;

    @FXML
    private FittingRow root;

    @FXML
    private Node screenPart;

    @FXML
    private Label screen;

    @FXML
    private MenuButton menu;

    @FXML
    private Label title;

    @FXML
    private MenuItem others;

    @FXML
    private MenuItem settings;

    @FXML
    private MenuItem backup;

    @FXML
    private MenuItem stop;

    @FXML
    private MenuItem erase;

    @FXML
    private MenuItem delete;

    @FXML
    private Label readOnly;

    @FXML
    private Label bidding;

    @FXML
    private Node projectorPart;

    @FXML
    private Button projector;

    @FXML
    private Node userPart;

    @FXML
    private Button user;

    @FXML
    private Button help;

    private record Content(
            ScreenId screen,
            String title,
            BiddingState bidding,
            boolean loading,
            String placeholder,
            boolean between,
            boolean projects,
            boolean running,
            String user) {}

    public EventBar(Desk desk, SaleControls sales, Runnable onHelp) {
        this.desk = desk;
        this.sales = sales;
        Fxml.load(this, "event-bar.fxml");
        others.setOnAction(event -> desk.findClusters());
        settings.setOnAction(event -> EventSettingsDialog.show(desk, EventSettingsDialog.Focus.TITLE));
        settings.setVisible(!desk.readOnly());
        backup.setOnAction(event -> new BackupDialogs(desk, desk.events().orElseThrow())
                .save(desk.event().orElseThrow().local()));
        backup.setVisible(!desk.readOnly());
        stop.setOnAction(event -> new HostingDialogs(desk, desk.events().orElseThrow())
                .stop(desk.event().orElseThrow()));
        erase.setOnAction(event -> new EndingDialogs(desk).eraseNames());
        erase.setVisible(!desk.readOnly());
        delete.setOnAction(event ->
                new EndingDialogs(desk).delete(desk.event().orElseThrow().local()));
        delete.setVisible(!desk.readOnly());
        projector.setOnAction(event -> sales.toggleProjector());
        user.setOnAction(event -> desk.open(ScreenId.PREFERENCES));
        help.setOnAction(event -> onHelp.run());
        Visibility.show(desk.readOnly(), readOnly);
        root.setOptional(List.of(projectorPart, screenPart, userPart));
    }

    Node root() {
        return root;
    }

    void show(ScreenId front, EventStatus event) {
        List<SaleSummary> all = sales.sales();
        Content content = new Content(
                front,
                event.title(),
                BiddingState.of(all),
                event.isLoading(desk.view().get().market()),
                event.placeholder(),
                BiddingState.of(all) == BiddingState.NOT_STARTED
                        && all.stream().anyMatch(sale -> sale.state() == BiddingState.ENDED),
                all.stream().anyMatch(sale -> sale.details().isPresent()),
                event.local().running(),
                desk.settings().name());
        if (content.equals(shown)) {
            return;
        }
        shown = content;
        screen.setText(front.eventTitle());
        title.setText(ReadingOrder.leftToRight(content.title()));
        menu.setAccessibleText("Event " + content.title());
        stop.setVisible(content.running() && !desk.readOnly());
        String state = content.between()
                ? "No sale is open"
                : "Bidding " + content.bidding().words().toLowerCase(Locale.ROOT);
        bidding.setText(content.loading() ? content.placeholder() : state);
        bidding.getStyleClass().setAll("label", "chip", content.bidding().tone());
        projector.setDisable(!content.projects());
        user.setText(content.user().isEmpty() ? "Set your name" : content.user());
    }
}

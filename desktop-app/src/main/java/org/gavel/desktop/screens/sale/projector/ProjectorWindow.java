package org.gavel.desktop.screens.sale.projector;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.StageStyle;
import javafx.stage.Window;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.node.event.StayAwake;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.web.Computer;

/**
 * The window of the projector view. It opens on another monitor if there is one, so that the clerk can keep working.
 * Otherwise it covers the app until F11 or Esc is pressed.
 */
public final class ProjectorWindow {
    /** The total is worked out once in this time. */
    private static final long TOTAL_MS = 500;

    private final Desk desk;
    private final ProjectorPane pane;
    private final LedgerModel source;
    /** The latest state of every sale, whose leading bids count towards the total. */
    private final Map<String, SaleInfo> sales = new HashMap<>();

    private EventTotals totals = EventTotals.UNKNOWN;
    private long totalledSlot = -1;
    private Stage stage;
    private StayAwake awake;
    private long renewedSlot;
    private String saleId = "";

    public ProjectorWindow(Desk desk, Pictures pictures) {
        this.desk = desk;
        pane = new ProjectorPane(pictures, desk.clock());
        source = new LedgerModel(desk::house, desk.ui(), () -> {});
    }

    boolean isOpen() {
        return stage != null;
    }

    public void toggle(SaleModel sale) {
        if (isOpen()) {
            close();
        } else {
            open(sale);
        }
    }

    private void open(SaleModel sale) {
        saleId = sale.info().saleId();
        source.reset();
        sales.clear();
        totals = EventTotals.UNKNOWN;
        Window mainWindow = desk.window();
        Rectangle2D here =
                new Rectangle2D(mainWindow.getX(), mainWindow.getY(), mainWindow.getWidth(), mainWindow.getHeight());
        List<Rectangle2D> monitors =
                Screen.getScreens().stream().map(Screen::getBounds).toList();
        Rectangle2D place = otherMonitor(here, monitors);
        stage = new Stage();
        stage.setTitle(sale.info().title());
        if (pane.getScene() != null) {
            pane.getScene().setRoot(new Group());
        }
        Scene scene = new Scene(pane, place.getWidth(), place.getHeight());
        scene.setUserAgentStylesheet(mainWindow.getScene().getUserAgentStylesheet());
        scene.getStylesheets().setAll(mainWindow.getScene().getStylesheets());
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE || event.getCode() == KeyCode.F11) {
                event.consume();
                // Closing a window during its own key event can crash the JVM on GTK.
                desk.ui().execute(this::close);
            }
        });
        stage.setScene(scene);
        stage.setFullScreenExitHint("");
        stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
        stage.setX(place.getMinX());
        stage.setY(place.getMinY());
        awake = new StayAwake(true);
        stage.setOnHidden(event -> {
            stage = null;
            awake.close();
        });
        show(sale);
        boolean hasOwnMonitor = !place.contains(centre(here));
        cover(stage, hasOwnMonitor && Computer.Platform.current() == Computer.Platform.WINDOWS);
        if (hasOwnMonitor) {
            mainWindow.requestFocus();
        }
    }

    /**
     * Shows a stage that has the place and the size of a monitor.
     *
     * @param pinned whether it is a borderless window above all others instead of a full-screen one, which Windows
     *     lowers when the clerk's window has the focus
     */
    static void cover(Stage stage, boolean pinned) {
        if (pinned) {
            stage.initStyle(StageStyle.UNDECORATED);
            stage.setAlwaysOnTop(true);
        }
        stage.show();
        stage.setFullScreen(!pinned); // Full screen applies to the monitor that the stage is on.
    }

    private static Point2D centre(Rectangle2D window) {
        return new Point2D(window.getMinX() + window.getWidth() / 2, window.getMinY() + window.getHeight() / 2);
    }

    /** Returns a monitor other than the window's, or the only monitor. */
    static Rectangle2D otherMonitor(Rectangle2D window, List<Rectangle2D> monitors) {
        return monitors.stream()
                .filter(one -> !one.contains(centre(window)))
                .findFirst()
                .orElse(monitors.get(0));
    }

    /**
     * Takes note of any sale, and updates the view if it displays that one, whatever the main window shows. After a
     * false start, the view moves from the cancelled sale to the next one.
     */
    public void show(SaleModel sale) {
        if (!isOpen()) {
            return;
        }
        long nowMs = desk.view().get().nowMs();
        if (nowMs / StayAwake.RENEWAL_MS != renewedSlot) {
            renewedSlot = nowMs / StayAwake.RENEWAL_MS;
            awake.renew();
        }
        String id = sale.info().saleId();
        sales.put(id, sale.info());
        if (source.ledger().isCancelled(saleId) && !source.ledger().isCancelled(id) && !sale.isOver()) {
            saleId = id;
        }
        if (id.equals(saleId)) {
            PhoneStatus phones = desk.phones().get();
            source.poll(nowMs);
            if (source.isLoaded() && nowMs / TOTAL_MS != totalledSlot) {
                totalledSlot = nowMs / TOTAL_MS;
                totals = EventTotals.of(
                        source.ledger(), sales.values(), phones.directory().event());
            }
            pane.show(sale, phones, source.ledger(), totals, nowMs);
        }
    }

    public void close() {
        if (stage != null) {
            stage.close();
        }
    }
}

package org.gavel.desktop.screens.sale.page;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import org.gavel.desktop.screens.phones.PhoneDialogs;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.clerk.ClerkDialogs;
import org.gavel.desktop.screens.sale.history.HistoryDialog;
import org.gavel.desktop.screens.sale.lists.ListReader;
import org.gavel.desktop.screens.sale.lists.ListUpdateDialog;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.auction.SaleWay;

/** The menu of a sale's occasional actions: pictures, updates to the lot list, and the clerk's rarer commands. */
final class SaleMenu extends MenuButton {
    private final Desk desk;
    private final Pictures pictures;
    private final Supplier<SaleModel> sale;
    /** The items that need a clerk, with the further condition of each. */
    private final Map<MenuItem, BooleanSupplier> clerkItems = new HashMap<>();

    SaleMenu(Desk desk, Pictures pictures, Supplier<SaleModel> sale, Runnable onProjector) {
        super("More");
        this.desk = desk;
        this.pictures = pictures;
        this.sale = sale;
        setId(Ids.Sale.MORE);
        setMinWidth(USE_PREF_SIZE);
        item("Projector view (F11)", onProjector);
        item("Bid from a phone…", () -> PhoneDialogs.invite(desk));
        item("Load pictures from a folder…", this::pictures);
        item("History of all lots…", () -> new HistoryDialog(
                        desk, sale.get(), "", sale.get().money())
                .show(sale.get().info().title()));
        ClerkDialogs clerk = new ClerkDialogs(desk, sale);
        getItems().add(new SeparatorMenuItem());
        clerkItem("Add or correct lots from a list…", () -> true, this::chooseList);
        clerkItem("Restore a withdrawn lot…", () -> !clerk.withdrawnLots().isEmpty(), clerk::restore);
        clerkItem("Change the title…", () -> sale.get().totals().bids() == 0, clerk::changeTitle);
        clerkItem("Change the currency…", () -> sale.get().totals().bids() == 0, clerk::changeCurrency);
        clerkItem("Set the closing time…", () -> sale.get().info().way() == SaleWay.SILENT, clerk::setClosingTime);
        clerkItem("Move the end…", this::hasRunningClock, clerk::moveEnd);
        clerkItem("Close all lots now…", this::hasRunningClock, clerk::closeAll);
        getItems().add(new SeparatorMenuItem());
        MenuItem admit = clerkItem("Admit a clerk…", () -> true, clerk::admit);
        MenuItem closeDesk = clerkItem("", () -> true, clerk::closeOrOpenDesk);
        clerkItem("End the sale…", () -> true, clerk::end);
        MenuItem cancel = item("Cancel the sale…", clerk::cancel);
        setOnShowing(event -> {
            cancel.setDisable(
                    desk.readOnly() || !sale.get().isClerk() && desk.event().isEmpty());
            // All staff of an event may be clerks. Only a desk that was closed from a terminal needs these two.
            boolean guarded = desk.event().isEmpty() || sale.get().info().desk().closed();
            admit.setVisible(guarded);
            closeDesk.setVisible(guarded);
            closeDesk.setText(sale.get().info().desk().closed() ? "Open the desk" : "Close the desk…");
            clerkItems.forEach((item, applies) -> item.setDisable(!mayChange() || !applies.getAsBoolean()));
        });
    }

    private boolean mayChange() {
        return sale.get().isClerk() && !desk.readOnly() && !sale.get().isOver();
    }

    private boolean hasRunningClock() {
        return sale.get().rows().stream()
                .anyMatch(row -> row.lot().isOpen() && row.lot().timing().endsAtMs() != 0);
    }

    private MenuItem clerkItem(String text, BooleanSupplier applies, Runnable action) {
        MenuItem item = item(text, action);
        clerkItems.put(item, applies);
        return item;
    }

    private MenuItem item(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setOnAction(event -> action.run());
        getItems().add(item);
        return item;
    }

    private void pictures() {
        SaleModel chosen = sale.get();
        desk.withFile(
                FileChoice.ofFolder("Choose the picture folder (12.jpg is shown for lot 12)"),
                folder -> new PictureLoader(desk, pictures, chosen).load(List.of(folder)));
    }

    /** Another sale may come on show while the chooser is open. */
    private void chooseList() {
        SaleModel chosen = sale.get();
        ListReader.choose(desk, file -> new ListUpdateDialog(desk, chosen).show(file));
    }

    /** Updates the running sale from a lot list that was dropped. */
    void updateLots(Path file) {
        if (mayChange()) {
            new ListUpdateDialog(desk, sale.get()).show(file);
        }
    }
}

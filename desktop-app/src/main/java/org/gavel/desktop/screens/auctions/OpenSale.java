package org.gavel.desktop.screens.auctions;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.gavel.desktop.screens.sale.lists.ListReader;
import org.gavel.desktop.screens.sale.lists.SaleForm;
import org.gavel.desktop.screens.sale.lists.SaleStart;
import org.gavel.desktop.screens.sale.page.SalePage;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ScreenId;

/**
 * Decides which sale is shown in place of the board. Outside an event, if a sale is the only running auction, it opens
 * automatically, because it is what users came for.
 */
final class OpenSale {
    private final Desk desk;
    private final SalePage page;
    private final SaleStart start;
    private SaleForm form;
    private boolean preparing;
    /** Whether the form may hold input or an error. An unused one is kept, because a new one takes time to build. */
    private boolean formUsed;

    private final Runnable changed;
    private BoardModel auctions;
    private String opened = "";
    /** Whether the user has chosen to leave the sale, which then does not open automatically. */
    private boolean leftByUser;

    private SaleLookUps lookUps;

    /** @param changed called when the screen must be refreshed */
    OpenSale(Desk desk, Runnable changed) {
        this.desk = desk;
        this.changed = changed;
        page = new SalePage(desk, () -> open(""), id -> auctions.sale(id));
        start = new SaleStart(desk, this::started);
        form = emptyForm();
    }

    private SaleForm emptyForm() {
        return new SaleForm(desk, start::start, () -> {
            prepare(false);
            start.forget();
            form = emptyForm();
        });
    }

    /** Returns the view that replaces the board, if there is one. */
    Optional<Node> instead() {
        return preparing ? Optional.of(form) : isOpen() ? Optional.of(page) : Optional.empty();
    }

    /** Opens the form for a new sale. */
    void prepare() {
        prepare(true);
    }

    private void prepare(boolean now) {
        preparing = now;
        leftByUser |= now;
        formUsed |= now;
        opened = now ? "" : opened;
        changed.run();
        if (now) {
            form.begin();
        }
    }

    void prepare(Path list) {
        prepare(true);
        form.read(list);
    }

    /** Makes Enter or a double click on the board open the selected sale. */
    void opensFrom(Node board, Supplier<String> selected) {
        board.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER && isSale(selected.get())) {
                event.consume();
                open(selected.get());
            }
        });
        board.addEventHandler(MouseEvent.MOUSE_CLICKED, event -> {
            if (event.getClickCount() == 2 && isSale(selected.get())) {
                open(selected.get());
            }
        });
    }

    /** Makes a file that is dropped on the target the lot list of a new sale. */
    void acceptLists(Node target) {
        ListReader.accept(target, this::prepare);
    }

    private void started(String saleId) {
        opened = saleId;
        if (!form.hasList()) {
            page.openLotsTab();
            changed.run();
        } else if (desk.event().isPresent()) {
            // The Overview has the next steps: photos, cards and the start.
            preparing = false;
            form = emptyForm();
            desk.open(ScreenId.OVERVIEW);
        } else {
            page.openClerkTab();
            changed.run();
        }
    }

    void begin(BoardModel fresh) {
        auctions = fresh;
        lookUps = new SaleLookUps(fresh, id -> desk.house().sale(id), desk.ui(), changed);
    }

    /** Resets the selection and the form, because another feed has other sales. */
    void forget() {
        opened = "";
        leftByUser = false;
        preparing = false;
        page.forget();
        start.forget();
        if (formUsed) {
            formUsed = false;
            form = emptyForm();
        }
    }

    SalePage page() {
        return page;
    }

    /** @param saleId the sale to open, or an empty string for the board */
    void open(String saleId) {
        opened = saleId;
        preparing &= saleId.isEmpty();
        leftByUser = saleId.isEmpty();
        changed.run();
        if (isOpen()) {
            page.focus();
        }
    }

    /** Updates all sales, whether or not they are visible. */
    void tick() {
        auctions.sales().values().forEach(page::tick);
        start.tick(auctions.sales().values());
        lookUps.tick(desk.view().get().nowMs());
        if (desk.event().isEmpty()) {
            openTheOnlyOne();
        }
    }

    private void openTheOnlyOne() {
        List<AuctionRow> running =
                auctions.rows().stream().filter(row -> !row.isOver()).toList();
        if (opened.isEmpty()
                && !leftByUser
                && running.size() == 1
                && isSale(running.get(0).auctionId())) {
            opened = running.get(0).auctionId();
        }
    }

    boolean isOpen() {
        return isSale(opened);
    }

    boolean isSale(String auctionId) {
        return auctions.sales().containsKey(auctionId) && !auctions.isCancelled(auctionId);
    }

    void show() {
        if (preparing && isOpen()) {
            preparing = false;
            form = emptyForm();
        }
        if (isOpen()) {
            // An event has a banner for a delay.
            boolean explained = desk.event().isEmpty()
                    && auctions.row(opened)
                            .filter(row -> row.state().isStalled() || row.outOfReach())
                            .isPresent();
            page.show(
                    auctions.sale(opened),
                    explained
                            ? AuctionViews.delay(
                                            auctions.entry(opened), desk.view().get())
                                    .message()
                            : "");
        }
    }
}

package org.gavel.desktop.screens.auctions;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.screens.bidform.BiddingStyles;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.bidform.Thumbnails;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.LotText;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.ClosingSentences;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.PresentResults;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.text.Plurals;

/** One sale of an event, with its state, one amount and its next step. Its title opens its lots. */
final class EventSaleRow extends HBox {
    private static final double THUMBNAIL_PX = 80;
    /** A narrower row needs the photos' room for its words. */
    private static final double PHOTOS_FROM_PX = 1_050;

    private final boolean readOnly;
    private final Thumbnails thumbnails = new Thumbnails(THUMBNAIL_PX);
    private final Hyperlink title = new Hyperlink();
    private final Label progress = Labels.wrapping("", "subtle");
    private final Label state = Labels.untruncated("");
    private final Label amount = Labels.untruncated("", "headline");
    private final Label meaning = Labels.untruncated("", "small", "subtle");
    private final Button next = new Button();
    private SaleStep step = SaleStep.OPEN;

    EventSaleRow(String saleId, SaleControls controls, boolean readOnly) {
        this.readOnly = readOnly;
        setId("sales-row-" + saleId);
        getStyleClass().addAll("card", "event-sale");
        Labels.allowShortening(title);
        title.setOnAction(pressed -> controls.showLots(saleId));
        next.setId("sales-next-" + saleId);
        next.setOnAction(pressed -> controls.take(step, saleId));
        VBox words = new VBox(title, progress);
        words.getStyleClass().add("sale-words");
        setHgrow(words, Priority.ALWAYS);
        VBox figures = new VBox(amount, meaning);
        figures.getStyleClass().add("sale-figures");
        getChildren().addAll(thumbnails, words, state, figures, next);
        widthProperty().addListener((property, was, now) -> Visibility.show(getWidth() >= PHOTOS_FROM_PX, thumbnails));
    }

    void show(
            SaleSummary sale,
            PresentResults results,
            Optional<Amount> sum,
            List<Photo> photos,
            int mostPhotos,
            ZonedDateTime now) {
        SaleStep wanted = SaleStep.of(sale);
        step = readOnly && wanted.isDue() ? SaleStep.OPEN : wanted;
        thumbnails.show(photos, mostPhotos);
        title.setText(ReadingOrder.leftToRight(sale.title()));
        progress.setText(sale.details()
                .map(info -> LotText.capitalised(info.way().word()) + " · " + progress(info.withResults(results)))
                .orElse("Waiting for the computers that have its lots"));
        state.setText(wanted == SaleStep.END ? "No lots are left" : state(sale, now));
        BiddingStyles.set(
                state,
                "label",
                "chip",
                wanted == SaleStep.END ? "warning" : sale.state().tone());
        amount.setText(LedgerModel.list(sum.stream().toList()));
        meaning.setText(wanted == SaleStep.RESULTS || wanted == SaleStep.END ? "sold" : "so far");
        meaning.setVisible(sum.isPresent());
        next.setText(step.label());
        next.setAccessibleText(step.label() + ": " + sale.title());
        next.setDisable(sale.details().isEmpty());
        BiddingStyles.set(next, "button", step.isDue() ? "accent" : "plain");
    }

    private static String state(SaleSummary sale, ZonedDateTime now) {
        return sale.details()
                .filter(any -> sale.state() == BiddingState.OPEN)
                .flatMap(info -> ClosingSentences.of(info, now))
                .map(LotText::capitalised)
                .orElse(sale.state().words());
    }

    private static String progress(SaleInfo sale) {
        List<LotInfo> lots = sale.lots();
        String all = Plurals.count(lots.size(), "lot");
        if (lots.isEmpty()) {
            return sale.phase() == SalePhase.FINISHED ? "no lots" : "no lots yet";
        }
        if (sale.phase() == SalePhase.PREPARED) {
            return all;
        }
        if (lots.stream().allMatch(LotInfo::hasFixedPrice)) {
            return lots.stream().mapToLong(lot -> lot.fixedPrice().sold()).sum() + " sold at a fixed price";
        }
        if (sale.way() == SaleWay.SILENT && sale.phase() != SalePhase.FINISHED) {
            long wanted = lots.stream()
                    .filter(lot -> lot.bids() > 0 || lot.soldCents() > 0)
                    .count();
            return wanted + " of " + all + (wanted == 1 ? " has a bid" : " have a bid");
        }
        return lots.stream().filter(lot -> lot.isSold() || lot.soldCents() > 0).count() + " of " + all + " sold";
    }
}

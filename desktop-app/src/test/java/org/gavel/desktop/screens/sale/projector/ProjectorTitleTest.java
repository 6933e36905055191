package org.gavel.desktop.screens.sale.projector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.image.WritableImage;
import javafx.scene.text.Text;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.shell.Theme;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.SurveyCodec;
import org.gavel.protocol.wire.Worded;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxToolkit;

@Tag("release")
class ProjectorTitleTest {
    private static final String FAIR = "Oak School Fair";

    /** A distant end has the longest closing time and countdown. */
    private static final long END_MS = Duration.ofDays(20).minusSeconds(1).toMillis();

    private static final PhoneStatus PHONES = new PhoneStatus(
            PhoneStatus.State.SERVED,
            Optional.of(new WebLinks("http://192.168.178.120:8080", "K7QM2XD9PA")),
            WebDirectory.EMPTY);
    private static final EventTotals TOTALS = new EventTotals("€750", "€1,000", 0.75, "", "", "");

    @BeforeAll
    static void startToolkit() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    @ParameterizedTest
    @CsvSource({"1024, 768", "1366, 768", "1920, 1080"})
    void shouldShowEveryTitleWhole(int width, int height) {
        String longest = words(Item.TITLE_CHARS_MAX);
        List<String> cut = new ArrayList<>();
        TestWindow.run(() -> {
            Photo photo = size -> CompletableFuture.completedFuture(new WritableImage(300, 200));
            ProjectorPane pane = new ProjectorPane(new Pictures((saleId, lot) -> photo), new ManualClock());
            pane.setManaged(false);
            Theme.apply(new Scene(new Group(pane), width, height), TestWindow.preferences(), 14, List.of());
            pane.resize(width, height);
            for (String state : List.of("prepared", "running")) {
                cut.addAll(cut(pane, FAIR, sale("silent", state, "Silent sale", FAIR)));
                cut.addAll(cut(pane, words(SurveyCodec.TITLE_CHARS_MAX), sale("silent", state, longest, words(40))));
                cut.addAll(cut(pane, "W".repeat(SurveyCodec.TITLE_CHARS_MAX), sale("silent", state, FAIR, FAIR)));
                cut.addAll(cut(pane, "", sale("silent", state, longest, FAIR)));
                cut.addAll(cut(pane, "", sale("live", state, longest, words(SaleLot.TITLE_CHARS_MAX))));
            }
        });
        assertThat(cut).isEmpty();
    }

    private static String words(int length) {
        return "Woodlands Community School summer fair and auction ".repeat(5).substring(0, length);
    }

    private static SaleModel sale(String way, String state, String title, String lotTitle) {
        List<LotInfo> lots = new ArrayList<>();
        for (int i = 1; i <= ProjectorPage.LINES; i++) {
            boolean open = state.equals("running") && (i == 1 || way.equals("silent"));
            long endsAtMs = open && way.equals("silent") ? END_MS : 0;
            lots.add(aLotInfo(i == 1 ? "1" : i == 2 ? "A-102" : String.valueOf(100 + i), LotTexts.of(lotTitle, null))
                    .phase(open ? LotPhase.OPEN : LotPhase.WAITING)
                    .priceCents(125_00)
                    .minimumCents(125_00)
                    .endsAtMs(endsAtMs)
                    .build());
        }
        SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
        String front = way.equals("live") && state.equals("running") ? "1" : null;
        sale.update(
                List.of(),
                aSale("evening-1", title)
                        .way(Worded.of(SaleWay.class, way))
                        .phase(Worded.of(SalePhase.class, state))
                        .seq(1)
                        .front(front)
                        .currency("€")
                        .you(SampleSale.ME)
                        .lots(lots)
                        .build(),
                0);
        return sale;
    }

    /** Returns the texts that are shortened or reach beyond the screen. */
    private static List<String> cut(ProjectorPane pane, String event, SaleModel sale) {
        Ledger ledger = event.isEmpty() ? Ledger.EMPTY : new FakeLedger().append(new Change.Title(event), "");
        for (int frame = 0; frame < 2; frame++) {
            pane.show(sale, PHONES, ledger, TOTALS, 0);
            pane.applyCss();
            pane.layout();
        }
        assertThat(((Label) pane.lookup(".room-head")).getText()).isNotEmpty();
        return pane.lookupAll(".label").stream()
                .filter(Visibility::isVisible)
                .map(Label.class::cast)
                .filter(label -> !label.getText().isEmpty() && !isWhole(label, pane))
                .map(label -> label.getStyleClass() + " " + label.getText())
                .toList();
    }

    static boolean isWhole(Label label, ProjectorPane pane) {
        Text shown = (Text) label.lookup(".text");
        Bounds place = shown.localToScene(shown.getLayoutBounds());
        return shown.getText().equals(label.getText()) && pane.getLayoutBounds().contains(place);
    }
}

package org.gavel.desktop.screens.sale.projector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.image.WritableImage;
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
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.node.text.language.Languages;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Worded;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxToolkit;

class ProjectorLanguagesTest {
    private static final long MINUTE_MS = 60_000;
    private static final WebDirectory WIFI = WebDirectory.EMPTY.with(new DirectoryPage(
            new DirectoryPage.Position(1, 1, 1),
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new EventProfile(Map.of(EventField.WIFI, "2027"), List.of())));

    @BeforeAll
    static void startToolkit() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    @Test
    void shouldLeaveNoEnglishInAnyState() {
        // Each message keeps only its placeholders, after a number of its own. Russian dates have no Latin letters.
        Map<String, String> pseudo = new HashMap<>(Languages.messages("en"));
        pseudo.replaceAll((key, message) -> key.hashCode() + message.replaceAll("(\\{\\{\\w+}})|.", "$1"));

        String shown = String.join(" ", texts(new GuestLanguage(Locale.forLanguageTag("ru"), pseudo)));

        assertThat(shown).doesNotContainPattern("[A-Za-z]");
        assertThat(pseudo.keySet())
                .filteredOn(key -> key.startsWith("projector."))
                .allMatch(key -> shown.contains(String.valueOf(key.hashCode())));
    }

    @Test
    void shouldCountPagesAndSayWhichLotTheClockMeans() {
        assertThat(texts(GuestLanguage.of(Locale.ENGLISH)))
                .containsSubsequence("21 min left", "2 h 5 min left")
                .containsSequence("Next lot closes in", "45 s")
                .contains("Lots · Page 1 of 2", "1 min 12 s left");
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("org.gavel.node.text.language.Languages#codes")
    void shouldShowEveryTextWhole(String code) {
        List<String> cut = new ArrayList<>();

        tour(GuestLanguage.of(Locale.forLanguageTag(code)), 1_024, pane -> labels(pane)
                .filter(label -> !ProjectorTitleTest.isWhole(label, pane))
                .forEach(label -> cut.add(label.getText())));

        assertThat(cut).isEmpty();
    }

    private static List<String> texts(GuestLanguage words) {
        List<String> texts = new ArrayList<>();
        tour(words, 1_366, pane -> labels(pane).map(Label::getText).forEach(texts::add));
        return texts;
    }

    private static Stream<Label> labels(Node node) {
        if (node instanceof Label label) {
            return Stream.of(label)
                    .filter(one -> Visibility.isVisible(one) && !one.getText().isEmpty());
        }
        return node instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream().flatMap(ProjectorLanguagesTest::labels)
                : Stream.empty();
    }

    /** Shows every state. The organiser's own texts have no letters. */
    static void tour(GuestLanguage words, int width, Consumer<ProjectorPane> look) {
        EventTotals totals = new EventTotals(
                words.amounts().display(7_500_00, "€"), words.amounts().display(10_000_00, "€"), 0.75, "", "", "");
        TestWindow.run(() -> {
            Photo photo = size -> CompletableFuture.completedFuture(new WritableImage(300, 200));
            ProjectorPane pane =
                    new ProjectorPane(new Pictures((saleId, lot) -> photo), new ManualClock(), locale -> words);
            pane.setManaged(false);
            Theme.apply(new Scene(new Group(pane), width, 768), TestWindow.preferences(), 14, List.of());
            pane.resize(width, 768);
            BiConsumer<SaleInfo, Ledger> show = (info, ledger) -> {
                SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
                sale.update(List.of(), info, 0);
                String url = info.phase() == SalePhase.PAUSED ? "http://127.0.0.1:8080" : "http://192.168.1.20:8080";
                for (int frame = 0; frame < 2; frame++) {
                    pane.show(
                            sale,
                            new PhoneStatus(PhoneStatus.State.SERVED, Optional.of(new WebLinks(url, "2745")), WIFI),
                            ledger,
                            totals,
                            0);
                    pane.applyCss();
                    pane.layout();
                }
                look.accept(pane);
            };
            states().forEach(info -> show.accept(info, Ledger.EMPTY));
            SaleInfo finished = sale("silent", "finished", number -> lot(number, "sold", 0, 0));
            FakeLedger books = new FakeLedger(SaleResults.of(finished));
            show.accept(finished, books.ledger());
            show.accept(
                    finished,
                    books.append(books.ledger().changes().correct("fair-1", "1", (Guest) null, 1_300_00L), ""));
            SaleInfo live = live("sold", 0);
            FakeLedger desk = new FakeLedger(SaleResults.of(live));
            show.accept(live, desk.append(desk.ledger().changes().voidSale("fair-1", "1"), ""));
            show.accept(finished, books.append(books.ledger().changes().cancel("fair-1"), ""));
        });
    }

    private static List<SaleInfo> states() {
        return List.of(
                sale("silent", "prepared", number -> lot(number, "waiting", 0, 0)),
                sale("silent", "running", number -> lot(number, "open", 0, 21 * MINUTE_MS + 46_000)),
                sale("silent", "running", number -> lot(number, "open", 0, 125 * MINUTE_MS)),
                sale("silent", "running", number -> lot(number, "open", 0, number * 45_000L)),
                sale("silent", "running", number -> lot(number, "open", 0, 72_000)),
                sale("silent", "paused", number -> lot(number, "open", 0, MINUTE_MS)),
                live("open", 1),
                live("open", 2),
                live("sold", 0),
                live("passed", 0),
                live("withdrawn", 0));
    }

    private static SaleInfo live(String state, int calls) {
        return sale("live", "running", number -> lot(number, number == 1 ? state : "waiting", calls, 0));
    }

    private static SaleInfo sale(String way, String state, IntFunction<LotInfo> lot) {
        return aSale("fair-1", "2027")
                .way(Worded.of(SaleWay.class, way))
                .phase(Worded.of(SalePhase.class, state))
                .seq(1)
                .front(way.equals("live") ? "1" : null)
                .currency("€")
                .you(SampleSale.ME)
                .lots(IntStream.rangeClosed(1, 8).mapToObj(lot).toList())
                .build();
    }

    /** While they are open, lot 2 has no bid, and lots 3 and 4 have a fixed price. */
    private static LotInfo lot(int number, String state, int calls, long endsAtMs) {
        boolean hasBid = number < 2 || number > 4 || state.equals("sold");
        FixedPriceInfo offer = hasBid || number == 2
                ? null
                : new FixedPriceInfo(5_00, number == 3 ? 20 : null, 7, List.of(), List.of());
        long cents = hasBid ? 1_250_00 : 5_00;
        return aLotInfo(String.valueOf(number), LotTexts.of("100 × 70", ""))
                .phase(Worded.of(LotPhase.class, state))
                .priceCents(cents)
                .minimumCents(cents)
                .bids(hasBid ? 1 : 0)
                .leader(hasBid ? SampleSale.NOA : null)
                .leaderName(hasBid ? "" : null)
                .paddle(hasBid ? 147 : 0)
                .calls(calls)
                .endsAtMs(endsAtMs)
                .fixedPrice(offer)
                .build();
    }
}

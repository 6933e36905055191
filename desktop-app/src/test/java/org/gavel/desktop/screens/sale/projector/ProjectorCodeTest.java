package org.gavel.desktop.screens.sale.projector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.shell.Theme;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxToolkit;

class ProjectorCodeTest {
    private static final WebLinks FIRST = new WebLinks("http://192.168.178.120:8080", "K7QM2XD9PA");
    private static final WebLinks SECOND = new WebLinks("http://192.168.178.121:8080", "K7QM2XD9PA");
    private static final int BLACK = 0xFF000000;
    private static final int WHITE = 0xFFFFFFFF;

    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
    private ProjectorPane pane;

    @BeforeAll
    static void startToolkit() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    @ParameterizedTest
    @CsvSource({"timed, true, 1920, 1080", "silent, false, 1024, 768"})
    @DisabledIfEnvironmentVariable(
            named = "WINECONFIGDIR",
            matches = ".*",
            disabledReason = "JavaFX cannot draw the projector's text with Wine's DirectWrite")
    void shouldShowALargeBlackOnWhiteCodeOfTheLivingAddress(String way, boolean dark, int width, int height)
            throws ReaderException {
        open(way, dark, width, height);

        Image first = snapshot(Optional.of(FIRST));
        Bounds code = TestWindow.call(() -> {
            Node view = pane.lookup(".qr-code");
            return view.localToScene(view.getLayoutBounds());
        });

        assertThat(decode(first)).isEqualTo(FIRST.sale("evening-1"));
        assertThat(code.getHeight()).isGreaterThan(height / 3.0);
        assertThat(code.getMaxX()).isLessThan(width);
        assertThat(IntStream.range((int) code.getMinX() + 1, (int) code.getMaxX() - 1)
                        .map(x -> first.getPixelReader().getArgb(x, (int) code.getCenterY()))
                        .distinct())
                .containsExactlyInAnyOrder(BLACK, WHITE);
        assertThat(decode(snapshot(Optional.of(SECOND)))).isEqualTo(SECOND.sale("evening-1"));
    }

    @Test
    void shouldShowNoCodeWhileNoNodeAnswers() {
        open("timed", true, 1_024, 768);
        snapshot(Optional.of(FIRST));

        Image picture = snapshot(Optional.empty());

        assertThatThrownBy(() -> decode(picture)).isInstanceOf(ReaderException.class);
    }

    @Test
    void shouldPutTheNameBelowThePaddle() {
        open("timed", true, 1_024, 768);
        sale.update(
                List.of(),
                SampleSale.waiting("timed", 3, SampleSale.ME)
                        .open(1)
                        .bid(1, SampleSale.NOA, 20_00)
                        .info(),
                0);

        snapshot(Optional.of(FIRST));

        Label paddle = TestWindow.call(() -> (Label) pane.lookup(".room-paddle"));
        Label name = TestWindow.call(() -> (Label) pane.lookup(".room-bidder"));
        assertThat(List.of(paddle.getText(), name.getText())).containsExactly("Paddle 17", "noa");
        assertThat(name.localToScene(0, 0).getY())
                .isGreaterThanOrEqualTo(
                        paddle.localToScene(0, paddle.getHeight()).getY());
        TestWindow.run(() -> pane.show(sale, PhoneStatus.SEARCHING, Ledger.EMPTY, EventTotals.UNKNOWN, 0));
        assertThat(name.getText()).as("before the settings are known").isEmpty();
    }

    private void open(String way, boolean dark, int width, int height) {
        sale.update(List.of(), SampleSale.waiting(way, 3, SampleSale.ME).open(1).info(), 0);
        TestWindow.run(() -> {
            pane = new ProjectorPane(new Pictures((saleId, lot) -> Photo.NONE), new ManualClock());
            String sheet = ProjectorPane.class
                    .getResource("/org/gavel/desktop/screens/auctions/auctions.css")
                    .toExternalForm();
            Theme.apply(new Scene(pane, width, height), TestWindow.preferences().withDark(dark), 14, List.of(sheet));
            pane.getScene().snapshot(null); // This gives the pane its size.
        });
    }

    private Image snapshot(Optional<WebLinks> links) {
        PhoneStatus status = new PhoneStatus(
                links.isPresent() ? PhoneStatus.State.SERVED : PhoneStatus.State.NO_ANSWER, links, WebDirectory.EMPTY);
        return TestWindow.call(() -> {
            pane.show(sale, status, Ledger.EMPTY, EventTotals.UNKNOWN, 0);
            return pane.getScene().snapshot(null);
        });
    }

    private static String decode(Image picture) throws ReaderException {
        int width = (int) picture.getWidth();
        int height = (int) picture.getHeight();
        int[] pixels = new int[width * height];
        picture.getPixelReader().getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        return new QRCodeReader()
                .decode(new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(width, height, pixels))))
                .getText();
    }
}

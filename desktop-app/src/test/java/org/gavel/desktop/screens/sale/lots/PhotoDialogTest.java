package org.gavel.desktop.screens.sale.lots;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.scene.control.Button;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.image.WritableImage;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.junit.jupiter.api.Test;

/** Tests the dialog that enlarges a lot's photo. */
class PhotoDialogTest {
    @Test
    void shouldFitATallPhotoIntoTheWindowAndClose() {
        try (TestWindow window = TestWindow.open(new FakeFeed())) {
            Image tall = new WritableImage(600, 1_600);
            TestWindow.run(() -> PhotoDialog.open(window.window(), "Vase", size -> completedFuture(tall)));

            TestWindow.await("the photo", () -> window.window().scene().lookup("#photo .image-view") != null);
            ImageView view =
                    TestWindow.call(() -> (ImageView) window.window().scene().lookup("#photo .image-view"));
            assertThat(view.getImage()).isSameAs(tall);
            assertThat(view.getAccessibleText()).isEqualTo("Photo of Vase");
            assertThat(TestWindow.call(() -> view.getBoundsInLocal().getHeight()))
                    .isBetween(300.0, window.stage().getHeight());

            TestWindow.run(window.find(Ids.no(PhotoDialog.ID), Button.class)::fire);
            TestWindow.await("it closes", () -> window.window().scene().lookup("#photo") == null);
        }
    }

    @Test
    void shouldSayThatAPhotoCouldNotBeLoaded() throws TimeoutException {
        FakeDesk app = new FakeDesk(null, Optional.empty());

        TestWindow.run(() -> PhotoDialog.open(app.desk(), "Vase", Photo.NONE));

        assertThat(app.awaitNotice().toString()).contains("could not be loaded");
    }
}

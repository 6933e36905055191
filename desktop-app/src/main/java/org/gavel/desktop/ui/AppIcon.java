package org.gavel.desktop.ui;

import java.util.List;
import javafx.scene.image.Image;
import javafx.stage.Stage;

/** The icon in the title bar and the task bar. Its files are {@code packaging/debian/gavel.svg} in three sizes. */
public final class AppIcon {
    private static final List<Integer> SIZES_PX = List.of(32, 64, 128);

    private AppIcon() {}

    /** Gives the window its icon. The system chooses the size. */
    public static void install(Stage stage) {
        for (int size : SIZES_PX) {
            stage.getIcons()
                    .add(new Image(
                            AppIcon.class.getResource("icon-" + size + ".png").toExternalForm()));
        }
    }
}

package org.gavel.desktop.shell;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.net.URL;
import java.util.List;
import javafx.application.Application;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import org.gavel.desktop.model.preferences.Preferences;

/** AtlantaFX's Primer, the bridge for ControlsFX, our own sheets, and the font's size. */
public final class Theme {
    private static final List<String> COMMON = List.of("modena-bridge.css", "gavel.css", "shell.css");

    private static final String DARK = "colours-dark.css";
    private static final String LIGHT = "colours-light.css";

    private Theme() { }

    /** Dresses a scene; called again whenever the preferences or the letters change. */
    public static void apply(Scene scene, Preferences preferences, int fontPx, List<String> screenSheets) {
        String base = preferences.dark() ? new PrimerDark().getUserAgentStylesheet() : new PrimerLight().getUserAgentStylesheet();
        // Of the whole program too: what pops up is measured before it takes over its owner's sheet.
        if (!base.equals(Application.getUserAgentStylesheet())) {
            Application.setUserAgentStylesheet(base);
        }
        if (!base.equals(scene.getUserAgentStylesheet())) {
            scene.setUserAgentStylesheet(base);
        }
        List<String> sheets = new java.util.ArrayList<>(COMMON.stream().map(Theme::sheet).toList());
        sheets.add(sheet(preferences.dark() ? DARK : LIGHT));
        sheets.addAll(screenSheets);
        if (!sheets.equals(scene.getStylesheets())) {
            scene.getStylesheets().setAll(sheets);
        }
        Parent root = scene.getRoot();
        root.setStyle("-fx-font-size: " + fontPx + "px;");
        root.applyCss();
        // Until the first picture is drawn the window is as empty as it opens: in its own colour.
        if (root instanceof Region region && region.getBackground() != null) {
            scene.setFill(region.getBackground().getFills().get(0).getFill());
        }
    }

    /** Dresses a scene that nobody sees as another one, but in light colours. */
    static void lighten(Scene scene, Scene like) {
        scene.setUserAgentStylesheet(new PrimerLight().getUserAgentStylesheet());
        scene.getStylesheets().setAll(like.getStylesheets().stream().map(url -> url.equals(sheet(DARK)) ? sheet(LIGHT) : url).toList());
        scene.getRoot().setStyle("-fx-font-size: " + Preferences.FONT_PX + "px;");
        scene.getRoot().applyCss();
    }

    private static String sheet(String name) {
        URL url = Theme.class.getResource(name);
        if (url == null) {
            throw new IllegalStateException("the style sheet " + name + " is missing from this program");
        }
        return url.toExternalForm();
    }
}

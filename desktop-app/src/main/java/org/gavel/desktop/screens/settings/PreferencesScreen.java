package org.gavel.desktop.screens.settings;

import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;

/** The Preferences screen. The appearance changes at once, and the name and network when the user applies them. */
public final class PreferencesScreen implements Screen {
    private Desk desk;
    @FXML
    private ScrollPane root;
    @FXML
    private ToggleButton light;
    @FXML
    private ToggleButton dark;
    @FXML
    private Slider font;
    @FXML
    private Label fontValue;
    @FXML
    private CheckBox motion;
    @FXML
    private CheckBox sound;
    @FXML
    private TextField name;
    @FXML
    private Label nameMessage;
    @FXML
    private Label identity;
    @FXML
    private TextField bind;
    @FXML
    private Label bindMessage;
    @FXML
    private TextField port;
    @FXML
    private Label portMessage;
    @FXML
    private Button apply;
    @FXML
    private Label applied;
    private boolean showing;

    @Override
    public ScreenId id() {
        return ScreenId.PREFERENCES;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        Fxml.load(this, "preferences.fxml");
        wire();
        show(desk.preferences().get());
        desk.preferences().addListener((property, was, now) -> show(now));
        desk.letters().addListener(change -> tellLetters());
        return root;
    }

    @Override
    public void shown() {
        check();
        // Not the first field: while somebody types, single keys mean letters.
        root.applyCss();
        (desk.preferences().get().dark() ? dark : light).requestFocus();
    }

    private void wire() {
        light.setOnAction(event -> desk.preferences().set(desk.preferences().get().withDark(false)));
        dark.setOnAction(event -> desk.preferences().set(desk.preferences().get().withDark(true)));
        font.valueProperty().addListener((property, was, now) -> {
            if (!showing && Math.round(now.doubleValue()) != desk.preferences().get().fontPx()) {
                desk.preferences().set(desk.preferences().get().withFontPx((int) Math.round(now.doubleValue())));
            }
        });
        motion.setOnAction(event -> desk.preferences().set(desk.preferences().get().withReducedMotion(motion.isSelected())));
        sound.setOnAction(event -> desk.preferences().set(desk.preferences().get().withSound(sound.isSelected())));
        for (TextField field : List.of(name, bind, port)) {
            field.textProperty().addListener((property, was, now) -> check());
        }
        apply.setOnAction(event -> apply());
    }

    private void show(Preferences preferences) {
        showing = true;
        light.setSelected(!preferences.dark());
        dark.setSelected(preferences.dark());
        font.setValue(preferences.fontPx());
        tellLetters();
        motion.setSelected(preferences.reducedMotion());
        sound.setSelected(preferences.sound());
        if (!name.isFocused() && !bind.isFocused() && !port.isFocused()) {
            name.setText(preferences.name());
            bind.setText(preferences.bind());
            port.setText(Integer.toString(preferences.port()));
        }
        showing = false;
        check();
    }

    /** In a small window the largest letters have room on the ring alone. */
    private void tellLetters() {
        int wanted = desk.preferences().get().fontPx();
        int here = desk.letters().get();
        fontValue.setText(wanted + (here < wanted ? " px on the ring, where it fits; " + here + " px elsewhere. In full screen (F11), all text uses this size." : " px"));
    }

    private ConnectionForm form() {
        return new ConnectionForm(
                desk.preferences().get(), desk.settings(), name.getText(), bind.getText(), port.getText());
    }

    private void check() {
        ConnectionForm form = form();
        identity.setText("Other bidders see this name. The nodes know you by the ID " + desk.settings().bidder().shortForm() + ".");
        show(form.nameMessage(), nameMessage);
        show(form.bindMessage(), bindMessage);
        show(form.portMessage(), portMessage);
        apply.setDisable(!form.canApply());
        applied.setText(form.consequence(desk.feed().cluster()));
    }

    private static void show(ConnectionForm.Message message, Label label) {
        label.setText(message.text());
        label.getStyleClass().setAll("label", "caption", message.error() ? "bad-text" : "warning-text");
        Visibility.show(!message.text().isEmpty(), label);
    }

    private void apply() {
        ConnectionForm form = form();
        if (form.changesName()) {
            desk.feeds().rename(form.name());
        }
        if (form.changesNetwork()) {
            Runnable save = () -> desk.preferences().set(desk.preferences().get().withNetwork(form.bind(), form.portNumber()));
            desk.feeds().connect(form.settings(), save);
        }
        check();
    }
}

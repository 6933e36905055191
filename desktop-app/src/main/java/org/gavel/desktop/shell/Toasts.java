package org.gavel.desktop.shell;

import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.ScreenId;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * Messages in a lower corner of the screen in front, with the newest below. They are part of the window's own
 * scene, and so have its theme and its font; a popup hears keys before its owner does, and would swallow what is typed. Nothing of theirs takes the focus.
 */
final class Toasts extends VBox {
    /** Messages seen at once; beyond, the oldest gives way. */
    static final int SHOWN_MAX = 4;
    private static final long SHOWN_MS = 6_000;
    /** Whoever is offered to do something needs the time to get there. */
    private static final long SHOWN_WITH_ACTION_MS = 12_000;
    /** In a smaller window, messages beside the ring would reach the bid button. */
    private static final double ROOMY_WIDTH_PX = 1_200;
    private static final double ROOMY_HEIGHT_PX = 680;

    /** @param sinceMs when the message appeared, or when the mouse was last over it */
    private record Shown(Notice notice, long sinceMs) { }

    private final AppClock clock;
    /** Over a side panel, a message is narrow enough to leave the amount of a bill visible. */
    private boolean isOverSidePanel;
    private ScreenId front;

    Toasts(AppClock clock) {
        this.clock = clock;
        setId(Ids.TOASTS);
        getStyleClass().add("toasts");
        setAlignment(Pos.BOTTOM_LEFT);
        setMinSize(0, 0);
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setPickOnBounds(false);
    }

    /** Moves to the corner in which a click that misses a message cannot place a bid or take a payment. */
    void keepClearOf(ScreenId screen) {
        front = screen;
        isOverSidePanel = screen == ScreenId.CHECKOUT || screen == ScreenId.OVERVIEW || isBesideRing();
        StackPane.setAlignment(this, isOverSidePanel ? Pos.BOTTOM_RIGHT : Pos.BOTTOM_LEFT);
        getChildren().forEach(toast -> fit((HBox) toast));
    }

    private boolean isBesideRing() {
        return front == ScreenId.CLUSTER && getScene() != null
            && getScene().getWidth() >= ROOMY_WIDTH_PX && getScene().getHeight() >= ROOMY_HEIGHT_PX;
    }

    /** Gives a message the width for its corner. A narrow message has its action below the text, and a wide one beside it. */
    private void fit(HBox toast) {
        toast.getStyleClass().remove("narrow");
        if (isOverSidePanel) {
            toast.getStyleClass().add("narrow");
        }
        Node action = toast.lookup(".toast-action");
        Pane home = isOverSidePanel ? (Pane) toast.lookup(".toast-words") : toast;
        if (action != null && action.getParent() != home) {
            home.getChildren().add(2, action);
        }
    }

    void show(Notice notice) {
        if (getChildren().size() >= SHOWN_MAX) {
            getChildren().remove(0);
        }
        HBox toast = new HBox();
        toast.setUserData(new Shown(notice, clock.elapsedMs()));
        FontIcon icon = new FontIcon(notice.warning() ? Feather.ALERT_TRIANGLE : Feather.INFO);
        icon.getStyleClass().add("toast-icon");
        toast.getChildren().addAll(icon, words(notice));
        if (notice.action() != null) {
            Button action = button(notice.actionWord(), notice.actionWord() + ": " + notice.title(), () -> {
                getChildren().remove(toast);
                notice.action().run();
            });
            action.getStyleClass().add("toast-action");
            toast.getChildren().add(action);
        }
        Button close = button("", "Close this message", () -> getChildren().remove(toast));
        close.setGraphic(new FontIcon(Feather.X));
        close.getStyleClass().addAll("flat", "toast-close");
        toast.getChildren().add(close);
        toast.getStyleClass().addAll("toast", notice.warning() ? "warning" : "news");
        toast.setAlignment(Pos.CENTER_LEFT);
        toast.setAccessibleRole(AccessibleRole.TEXT);
        toast.setAccessibleText(notice.title() + ". " + notice.sentence());
        getChildren().add(toast);
        keepClearOf(front);
        applyCss();
        // The bid panel is in the upper half.
        while (isBesideRing() && getChildren().size() > 1 && prefHeight(prefWidth(-1)) > getScene().getHeight() / 2) {
            getChildren().remove(0);
        }
    }

    void withdraw(Notice notice) {
        getChildren().removeIf(toast -> ((Shown) toast.getUserData()).notice() == notice);
    }

    /** Removes the messages whose time is up. Under the mouse, a message's time begins again. */
    void expire() {
        long nowMs = clock.elapsedMs();
        for (Node toast : List.copyOf(getChildren())) {
            Shown shown = (Shown) toast.getUserData();
            if (toast.isHover()) {
                toast.setUserData(new Shown(shown.notice(), nowMs));
            } else if (nowMs - shown.sinceMs() >= (shown.notice().action() == null ? SHOWN_MS : SHOWN_WITH_ACTION_MS)) {
                getChildren().remove(toast);
            }
        }
    }

    private static VBox words(Notice notice) {
        Label title = Labels.wrapping(ReadingOrder.leftToRight(notice.title()), "toast-title");
        Label sentence = Labels.wrapping(ReadingOrder.leftToRight(notice.sentence()), "small");
        VBox words = new VBox(title, sentence);
        words.getStyleClass().add("toast-words");
        HBox.setHgrow(words, Priority.ALWAYS);
        return words;
    }

    private static Button button(String word, String sentence, Runnable action) {
        Button button = new Button(word);
        button.setAccessibleText(sentence);
        button.setFocusTraversable(false);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }
}

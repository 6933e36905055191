package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.application.Platform;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.glossary.GlossarySheet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Dialogs stay inside the main window and have its keyboard and mouse to themselves. */
@Tag("release")
class OverlayTest {
    private static final String QUESTION = "test-question";
    private static final String FORM = "test-form";
    private static final String NODE = Ids.Cluster.node(Statuses.uid(2));

    private final FxRobot robot = new FxRobot();
    private final FakeFeed feed = FakeFeed.ringOf(3);
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private TestWindow window;
    private MainWindow desk;
    private Scene scene;

    @BeforeEach
    void open() {
        window = TestWindow.open(feed, TestWindow.preferences().withFontPx(40), 1_000, 700);
        desk = window.window();
        scene = desk.scene();
        TestWindow.await("the ring is drawn", () -> scene.lookup("#" + NODE) != null);
        TestWindow.run(() -> scene.lookup("#" + NODE).requestFocus());
    }

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void shouldTrapTheFocusAndGiveItBack() {
        confirm();
        assertThat(TestWindow.<List<Window>>call(Window::getWindows)).containsExactly(window.stage());
        assertThat(focus()).isEqualTo(Ids.no(QUESTION));
        for (KeyCode key : List.of(KeyCode.TAB, KeyCode.RIGHT, KeyCode.LEFT)) {
            robot.push(key);
            assertThat(focus()).isEqualTo(Ids.yes(QUESTION));
            robot.push(key);
            assertThat(focus()).isEqualTo(Ids.no(QUESTION));
        }
        robot.push(KeyCode.ESCAPE);
        assertThat(isShown(QUESTION)).isFalse();
        assertThat(focus()).isEqualTo(NODE);
        assertThat(answers).isEmpty();
    }

    @Test
    void shouldAgreeByEnterOnlyOnTheFocusedButton() {
        confirm();
        robot.push(KeyCode.ENTER);
        assertThat(isShown(QUESTION)).isFalse();
        confirm();
        robot.push(KeyCode.TAB).push(KeyCode.CONTROL, KeyCode.ENTER);
        assertThat(answers).isEmpty();
        robot.push(KeyCode.ENTER);
        TestWindow.await("the action runs once", () -> answers.equals(List.of("yes")));
    }

    @Test
    void shouldIgnoreTheWindowsShortcutsAndClicksBesideIt() {
        confirm();
        robot.push(KeyCode.CONTROL, KeyCode.DIGIT3)
                .push(KeyCode.N)
                .push(KeyCode.K)
                .push(KeyCode.F1);
        robot.clickOn(TestWindow.call(() -> scene.lookup(".rail-button")));
        assertThat(desk.front().id()).isEqualTo(ScreenId.CLUSTER);
        assertThat(TestWindow.call(() -> scene.getRoot().lookupAll(".overlay"))).hasSize(1);
        assertThat(focus()).isEqualTo(Ids.no(QUESTION));
    }

    @Test
    void shouldKeepAHeldKeyFromTheFormBehindIt() {
        TestWindow.run(desk::newAuction);
        Button cancel = window.find(Ids.Auctions.START_CANCEL, Button.class);
        TestWindow.await("the form's button listens for Esc", () -> cancel.getSkin() != null);
        TestWindow.run(() -> {
            cancel.setOnAction(event -> answers.add("form cancelled"));
            window.find(Ids.Auctions.START_DURATION, TextField.class).requestFocus();
        });
        confirm();
        send(KeyEvent.KEY_PRESSED, KeyCode.ESCAPE);
        send(KeyEvent.KEY_PRESSED, KeyCode.ESCAPE);
        assertThat(isShown(QUESTION)).isFalse();
        assertThat(answers).isEmpty();
        send(KeyEvent.KEY_RELEASED, KeyCode.ESCAPE);
        send(KeyEvent.KEY_PRESSED, KeyCode.ESCAPE);
        assertThat(answers).containsExactly("form cancelled");
    }

    @Test
    void shouldPostponeAScreensRequestForTheFocus() {
        String other = Ids.Cluster.node(Statuses.uid(1));
        confirm();
        TestWindow.run(() -> scene.lookup("#" + other).requestFocus());
        assertThat(focus()).isEqualTo(Ids.no(QUESTION));
        robot.push(KeyCode.ESCAPE);
        assertThat(focus()).isEqualTo(other);
    }

    @Test
    void shouldReturnToTheOverlayBelowWithWhatWasTyped() {
        TestWindow.run(() -> FieldQuestion.name(desk, answers::add));
        robot.write("Anna");
        confirm();
        robot.push(KeyCode.ESCAPE);
        assertThat(focus()).isEqualTo(Ids.NAME_FIELD);
        robot.push(KeyCode.ENTER);
        TestWindow.await("the name is accepted", () -> answers.equals(List.of("Anna")));
        assertThat(focus()).isEqualTo(NODE);
    }

    @Test
    void shouldBringBackAFormWhenAQuestionAfterItIsCancelled() {
        TestWindow.run(() -> {
            FormDialog form = new FormDialog(FORM, "Correct lot 1", "");
            TextField price = form.field("price", "Price", "");
            Runnable askForName = () -> FieldQuestion.name(desk, name -> answers.add(price.getText()));
            Dialogs.Question doubt = new Dialogs.Question(QUESTION, "Correct it?", "It is paid.", "Yes", "No");
            form.show(desk, "Correct it", () -> () -> Dialogs.confirm(desk, doubt, askForName));
        });
        robot.write("130").push(KeyCode.ENTER);
        press(Ids.no(QUESTION));
        assertThat(isShown(FORM)).as("after Cancel").isTrue();
        assertThat(focus()).isEqualTo(FORM + "-price");

        robot.push(KeyCode.ENTER);
        press(Ids.yes(QUESTION));
        robot.push(KeyCode.ESCAPE);
        assertThat(isShown(FORM)).as("after Esc in a second question").isTrue();

        robot.push(KeyCode.ENTER);
        press(Ids.yes(QUESTION));
        press(Ids.yes(Ids.NAME_QUESTION));
        assertThat(answers).containsExactly("130");
        confirm();
        robot.push(KeyCode.ESCAPE);
        assertThat(isShown(FORM)).as("after an unrelated question").isFalse();
        assertThat(focus()).isEqualTo(NODE);
    }

    @Test
    void shouldKeepAFormThatHasBecomeInvalidWithoutAKey() {
        TestWindow.run(() -> {
            FormDialog form = new FormDialog(FORM, "Add a guest", "");
            form.field("paddle", "Paddle", "17");
            form.show(desk, "Add the guest", () -> {
                if (!answers.isEmpty()) {
                    throw new IllegalArgumentException("paddle 17 is taken");
                }
                return () -> answers.add("this desk");
            });
        });
        answers.add("another desk");
        press(Ids.yes(FORM));
        assertThat(TestWindow.call(() -> ((Label) scene.lookup("#" + FORM + " .field-message")).getText()))
                .startsWith("Paddle 17 is taken");
        assertThat(answers).containsExactly("another desk");
    }

    private void press(String button) {
        TestWindow.run(window.find(button, Button.class)::fire);
    }

    @Test
    void shouldOfferANameThatOneClickAccepts() {
        TestWindow.run(() -> FieldQuestion.name(desk, answers::add));
        TestWindow.run(window.find(Ids.yes(Ids.NAME_QUESTION), Button.class)::fire);
        TestWindow.await("the name is accepted", () -> answers.size() == 1);
        assertThat(answers.get(0)).matches("Bidder \\d{4}");
    }

    @Test
    void shouldEndTheBlackScreenOfAPresentation() {
        TestWindow.run(() -> scene.getRoot().getStyleClass().add("black"));
        confirm();
        assertThat(TestWindow.call(() -> List.copyOf(scene.getRoot().getStyleClass())))
                .doesNotContain("black");
    }

    @Test
    void shouldFitASmallWindowAndScrollByKeyboard() {
        TestWindow.run(() -> GlossarySheet.show(desk));
        Node sheet = window.find(Ids.WORDS_SHEET, Node.class);
        ScrollPane body = (ScrollPane) TestWindow.call(() -> sheet.lookup(".scroll-pane"));
        TestWindow.await("the sheet is laid out", () -> body.getViewportBounds().getHeight() > 0);
        TestWindow.run(() -> {
            Bounds room = new BoundingBox(0, 0, scene.getWidth(), scene.getHeight());
            for (Node part : List.of(sheet, sheet.lookup(".overlay-buttons"))) {
                assertThat(room.contains(part.localToScene(part.getLayoutBounds())))
                        .as("%s fits", part)
                        .isTrue();
            }
        });
        robot.push(KeyCode.PAGE_DOWN);
        assertThat(TestWindow.call(body::getVvalue)).isPositive();
    }

    @Test
    void shouldCloseTheWindowOnlyAfterTheKeyEventThatAsksForIt() {
        feed.nodesOfItsOwn(3);
        TestWindow.run(desk::quit);
        robot.push(KeyCode.TAB);
        assertThat(focus()).isEqualTo(Ids.yes(Ids.LEAVING));
        TestWindow.run(() -> {
            Platform.setImplicitExit(false);
            Event.fireEvent(scene.getFocusOwner(), key(KeyEvent.KEY_PRESSED, KeyCode.ENTER));
            assertThat(window.stage().isShowing()).isTrue();
        });
        TestWindow.await("the window closes", () -> !window.stage().isShowing());
    }

    private void confirm() {
        Dialogs.Question question = new Dialogs.Question(QUESTION, "Do it?", "It cannot be undone.", "Do it", "Cancel");
        TestWindow.run(() -> Dialogs.confirm(desk, question, () -> answers.add("yes")));
    }

    private void send(EventType<KeyEvent> type, KeyCode code) {
        TestWindow.run(() -> Event.fireEvent(scene.getFocusOwner(), key(type, code)));
    }

    private static KeyEvent key(EventType<KeyEvent> type, KeyCode code) {
        return new KeyEvent(type, "", "", code, false, false, false, false);
    }

    private String focus() {
        return TestWindow.call(() -> scene.getFocusOwner().getId());
    }

    private boolean isShown(String id) {
        return TestWindow.call(() -> scene.lookup("#" + id) != null);
    }
}

package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javafx.fxml.FXML;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.learn.lesson.Choice;
import org.gavel.desktop.screens.learn.lesson.LessonView;
import org.gavel.desktop.screens.learn.lesson.LessonView.Kind;
import org.gavel.desktop.screens.learn.lesson.LessonView.Line;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.NumberField;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.glossary.Glossary;
import org.gavel.desktop.ui.glossary.GlossaryTerm;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** A lesson's current page and its navigation buttons. */
final class PageCard {
    /** The card's share of the width. The ring gets the rest. */
    private static final double SHARE = 0.35;

    /** The gap between two cards. */
    static final double GAP_EM = 1.143;

    private static final double MIN_EM = 20;
    private static final double MAX_EM = 27;
    private static final int NUMBER_MAX = 9_999;

    private final LearnModel model;
    private final Actions actions;
    private final VBox root;
    private LessonView shown;

    @FXML
    private Button leave;

    @FXML
    private Button again;

    @FXML
    private Button explore;

    @FXML
    private Label title;

    @FXML
    private HBox progress;

    @FXML
    private ScrollPane page;

    @FXML
    private VBox lines;

    @FXML
    private FlowPane choices;

    @FXML
    private FlowPane words;

    @FXML
    private Button back;

    @FXML
    private Label pageNumber;

    @FXML
    private Button next;

    /** The actions that end the current run. */
    interface Actions {
        /** Returns to the list of lessons. */
        void leave();

        /** Restarts the lesson on a new cluster. */
        void restart();

        /** Opens a copy of the lesson's cluster in the Simulation. */
        void explore();

        /** Starts the next lesson. */
        void nextLesson();

        boolean hasNextLesson();
    }

    PageCard(LearnModel model, Actions actions) {
        this.model = model;
        this.actions = actions;
        root = Fxml.load(this, "page-card.fxml");
        leave.setGraphic(new FontIcon(Feather.ARROW_LEFT));
        leave.setOnAction(event -> actions.leave());
        again.setOnAction(event -> actions.restart());
        explore.setOnAction(event -> actions.explore());
        explore.setTooltip(new Tooltip(explore.getAccessibleText()));
        back.setOnAction(event -> model.back());
        next.setOnAction(event -> next());
    }

    Region root() {
        return root;
    }

    /**
     * Sets up a button.
     *
     * @param sentence the description for a screen reader
     */
    static void button(Button button, String id, String sentence, Runnable action) {
        button.setId(id);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setAccessibleText(sentence);
        button.setOnAction(event -> action.run());
    }

    /** Goes to the next page, or to the next lesson after the last page. */
    void next() {
        if (model.canAdvance()) {
            model.next();
        } else if (model.isOver() && actions.hasNextLesson()) {
            actions.nextLesson();
        }
    }

    /** Scrolls down if some text is out of view, and otherwise goes to the next page. */
    void forward() {
        double viewportHeight = page.getViewportBounds().getHeight();
        double overflow = lines.getHeight() - viewportHeight;
        if (overflow > 0 && page.getVvalue() < 1) {
            page.setVvalue(Math.min(1, page.getVvalue() + viewportHeight / overflow));
        } else {
            next();
        }
    }

    /** Updates the card and returns whether its content changed. */
    boolean show() {
        LessonView now = model.view();
        boolean last = model.isOver() && !model.canAdvance() && actions.hasNextLesson();
        back.setDisable(!model.canGoBack());
        explore.setDisable(now.state() == State.PREPARING);
        boolean waits = !model.canAdvance() && !last;
        if (waits && next.getScene() != null && next.getScene().getFocusOwner() == next) {
            focusPage(); // The focus would otherwise pass to a node, and select it.
        }
        next.setDisable(waits);
        String special = last ? "Next lesson" : model.isSolutionNext() ? "Show the solution" : "";
        next.setText(special.isEmpty() ? "Next" : special);
        next.setAccessibleText(special.isEmpty() ? "Next page" : special);
        if (now.hasSameText(shown)) {
            return false;
        }
        int before = shown == null || shown.page() != now.page() ? 0 : commonPrefixLength(shown.lines(), now.lines());
        shown = now;
        title.setText(model.lesson().title());
        pageNumber.setText(now.state() == State.PREPARING ? "" : "Page " + (now.page() + 1) + " of " + now.pages());
        showProgress(now);
        List<Node> texts = new ArrayList<>();
        if (!now.title().isEmpty()) {
            texts.add(label(now.title(), "lesson-heading"));
        }
        now.lines().forEach(line -> texts.add(paragraph(line.kind(), line.text())));
        if (now.state() == State.PLAYING || now.state() == State.PREPARING) {
            texts.add(label(
                    now.state() == State.PLAYING ? "Watch what happens…" : "The nodes are discovering each other…",
                    "subtle"));
        }
        lines.getChildren().setAll(texts);
        page.setAccessibleText(now.lines().stream().skip(before).map(Line::text).collect(Collectors.joining("\n")));
        words.getChildren().setAll(glossaryLabels(now));
        choices.getChildren()
                .setAll(now.state() == State.ASKING && now.choices().isEmpty() ? numberForm() : buttons(now.choices()));
        int firstNew = Math.min(texts.size() - 1, before + (now.title().isEmpty() ? 0 : 1));
        scrollTo(before > 0 ? texts.get(firstNew) : null);
        return true;
    }

    /** Returns how many leading lines are unchanged, and so have already been read. */
    private static int commonPrefixLength(List<Line> before, List<Line> now) {
        int same = 0;
        while (same < Math.min(before.size(), now.size()) && before.get(same).equals(now.get(same))) {
            same++;
        }
        return same;
    }

    private static List<Label> glossaryLabels(LessonView now) {
        String text = now.lines().stream()
                .filter(line -> line.kind() != Kind.STEP && line.kind() != Kind.EVENT)
                .map(Line::text)
                .collect(Collectors.joining("\n"));
        return Glossary.usedIn(text).stream()
                .map(word -> {
                    Label label = new Label(word);
                    GlossaryTerm.attach(label, word);
                    return label;
                })
                .toList();
    }

    private void showProgress(LessonView now) {
        progress.getChildren().clear();
        for (int i = 0; i < now.pages(); i++) {
            Region segment = new Region();
            segment.getStyleClass().add(i == now.page() ? "current" : i < now.page() ? "passed" : "ahead");
            HBox.setHgrow(segment, Priority.ALWAYS);
            progress.getChildren().add(segment);
        }
    }

    private static Node paragraph(Kind kind, String text) {
        Label label = label(text, "lesson-" + kind.name().toLowerCase(Locale.ROOT));
        label.setMaxWidth(Double.MAX_VALUE);
        switch (kind) {
            case STEP -> label.setGraphic(new FontIcon(Feather.CHEVRON_RIGHT));
            case RIGHT -> callout(label, "good", Feather.CHECK);
            case WRONG, TROUBLE -> callout(label, "warning", Feather.ALERT_CIRCLE);
            case TERM -> {
                return term(text);
            }
            default -> label.setGraphic(null);
        }
        return label;
    }

    private static void callout(Label label, String tone, Feather icon) {
        label.getStyleClass().addAll("callout", tone);
        label.setGraphic(new FontIcon(icon));
    }

    /** The text's first sentence is the term, and the rest explains it. */
    private static Node term(String text) {
        String[] parts = text.split("\\.\\s+", 2);
        VBox box = new VBox(Labels.of("Textbook term", "caption"), label(parts[0], "title"));
        if (parts.length > 1) {
            box.getChildren().add(label(parts[1], "lesson-text"));
        }
        box.getStyleClass().add("lesson-term");
        return box;
    }

    private static Label label(String words, String styleClass) {
        return Labels.wrapping(ReadingOrder.leftToRight(words), styleClass);
    }

    private List<Button> buttons(List<Choice> offered) {
        List<Button> buttons = new ArrayList<>();
        for (Choice choice : offered) {
            Button button = new Button(choice.text());
            button.setId(Ids.Learn.choice(buttons.size() + 1));
            button.setOnAction(event -> predict(choice));
            buttons.add(button);
        }
        return buttons;
    }

    private List<Node> numberForm() {
        NumberField number = new NumberField(Ids.Learn.NUMBER, "I predict", 1, NUMBER_MAX, "in all");
        Button confirm = new Button("Predict");
        button(confirm, Ids.Learn.choice(1), "Predict this number", () -> predict(Choice.exactly(number.value())));
        number.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                confirm.fire();
            }
        });
        return List.of(number, confirm);
    }

    private void predict(Choice choice) {
        focusPage();
        model.predict(choice);
    }

    /** Scrolls the first new line to the top if the page does not fit. */
    private void scrollTo(Node first) {
        root.applyCss();
        root.layout();
        double overflow = lines.getHeight() - page.getViewportBounds().getHeight();
        page.setVvalue(
                first == null || overflow <= 0
                        ? 0
                        : Math.min(1, first.getBoundsInParent().getMinY() / overflow));
    }

    /**
     * Sets the card's width and leaves the rest to the ring.
     *
     * @param card the page beside a ring
     * @param availableWidth the width available for both
     * @param em the font size
     */
    static void fit(Region card, double availableWidth, double em) {
        double width = Math.min(MAX_EM * em, Math.max(MIN_EM * em, SHARE * availableWidth));
        card.setMinWidth(width);
        card.setMaxWidth(width);
        BorderPane.setMargin(card, new Insets(0, GAP_EM * em, 0, 0));
    }

    /** Focuses the page, from where Enter advances and Tab moves to the predictions. */
    void focusPage() {
        page.requestFocus();
    }
}

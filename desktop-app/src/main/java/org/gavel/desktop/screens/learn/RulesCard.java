package org.gavel.desktop.screens.learn;

import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.node.verification.mutation.BrokenRule;

/** The list of rules that can be broken. */
final class RulesCard extends VBox {
    /**
     * Builds the list.
     *
     * @param begin receives the selected rule
     */
    RulesCard(Consumer<BrokenRule> begin) {
        setId(Ids.Learn.RULES);
        getStyleClass().addAll("card", "learn-list");
        Label title = Labels.of("Rules to break", "title", "rules-title");
        Label note = Labels.wrapping(
                "Remove one rule of the protocol in a simulation and see why it is needed. Real nodes always follow every rule.",
                "subtle",
                "small");
        VBox list = new VBox();
        BrokenRule.all().forEach(rule -> list.getChildren().add(row(rule, begin)));
        ScrollPane scroll = new ScrollPane(list);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("learn-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        getChildren().addAll(title, note, scroll);
    }

    /** Builds one row. The whole row is clickable, and its title takes the keyboard focus. */
    private static VBox row(BrokenRule rule, Consumer<BrokenRule> begin) {
        Button title = new Button(title(rule));
        title.setId(Ids.Learn.rule(rule.name()));
        title.getStyleClass().add("lesson-title");
        title.setWrapText(true);
        title.setAccessibleText("Break a rule: " + title(rule) + ". " + rule.instead());
        title.setOnAction(event -> begin.accept(rule));
        Label instead = Labels.of(rule.instead(), "subtle", "small", "lesson-idea");
        instead.setWrapText(true);
        VBox row = new VBox(title, instead);
        row.getStyleClass().add("lesson-row");
        row.setOnMouseClicked(event -> begin.accept(rule));
        return row;
    }

    /** Turns the rule's name into a title. */
    static String title(BrokenRule rule) {
        return Character.toUpperCase(rule.name().charAt(0))
                + rule.name().substring(1).replace('-', ' ');
    }
}

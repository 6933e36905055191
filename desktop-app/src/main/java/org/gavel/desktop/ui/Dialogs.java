package org.gavel.desktop.ui;

import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** The kinds of question that the window asks, each as an {@link Overlay}. */
public final class Dialogs {
    private static final double WIDTH_EM = 33;

    private Dialogs() { }

    /**
     * What is asked before something is done.
     *
     * @param id     of the dialog; its buttons are {@link Ids#yes} and {@link Ids#no} of it
     * @param header the question
     * @param words  what is to be known before a yes
     * @param yes    what the button does, not 'OK'
     * @param no     what the other one does
     */
    public record Question(String id, String header, String words, String yes, String no) { }

    /** Shows it, of something that cannot be taken back; a stray Enter or Escape changes nothing. */
    public static Overlay confirm(Desk desk, Question question, Runnable go) {
        return showDangerous(desk, Form.of(desk, question, Labels.wrapping(ReadingOrder.leftToRight(question.words())), go));
    }

    /** Asks the same way, with controls of the caller's below the question, and returns the button that agrees. */
    public static Button confirm(Desk desk, Question question, Node controls, Runnable go) {
        Form form = Form.of(desk, question, new VBox(12, Labels.wrapping(ReadingOrder.leftToRight(question.words())), controls), go);
        showDangerous(desk, form);
        return form.yes();
    }

    /** Asks like {@link #confirm}, for a caller that also waits for a refusal. */
    public static void decide(Desk desk, Question question, Consumer<Boolean> answer) {
        showDangerous(desk, Form.of(desk, question, Labels.wrapping(ReadingOrder.leftToRight(question.words())), () -> answer.accept(true), () -> answer.accept(false)));
    }

    private static Overlay showDangerous(Desk desk, Form form) {
        form.yes().getStyleClass().add("danger");
        form.overlay().setDefault(form.no());
        form.overlay().setInitialFocus(form.no());
        desk.overlays().show(form.overlay());
        return form.overlay();
    }

    /** Asks with controls of the caller's below the question. Enter agrees in a form with a number, and otherwise only on the button, which is returned. */
    public static Button ask(Desk desk, Question question, Node controls, Runnable go) {
        Form form = Form.of(desk, question, new VBox(12, Labels.wrapping(question.words()), controls), go);
        if (controls.lookup(".number-field") == null) {
            form.yes().getStyleClass().add("accent");
        } else {
            form.overlay().setDefault(form.yes());
        }
        desk.overlays().show(form.overlay());
        return form.yes();
    }

    /**
     * Asks for one line of text. Enter accepts it once it is valid.
     *
     * @param complaint says what is wrong with a text; it returns an empty string for a valid one
     * @param isToldOf  says whether enough has been typed to show the complaint
     */
    public static void askForText(Desk desk, Question question, TextField field, UnaryOperator<String> complaint,
        Predicate<String> isToldOf, Consumer<String> chosen) {
        Label message = Labels.of("", "field-message");
        Node content = new VBox(8, Labels.wrapping(question.words()), field, message);
        Form form = Form.of(desk, question, content, () -> chosen.accept(field.getText()));
        Runnable validate = () -> {
            String wrong = complaint.apply(field.getText());
            message.setText(isToldOf.test(field.getText()) ? wrong : "");
            form.yes().setDisable(!wrong.isEmpty());
        };
        field.textProperty().addListener((property, before, typed) -> validate.run());
        validate.run();
        form.overlay().setDefault(form.yes());
        desk.overlays().show(form.overlay());
    }

    private record Form(Overlay overlay, Button no, Button yes) {
        static Form of(Desk desk, Question question, Node content, Runnable go) {
            return of(desk, question, content, go, () -> { });
        }

        static Form of(Desk desk, Question question, Node content, Runnable go, Runnable refused) {
            Overlays overlays = desk.overlays();
            Overlay submitted = overlays.submitted();
            Runnable cancel = () -> {
                if (submitted != null) {
                    overlays.show(submitted);
                }
                refused.run();
            };
            Overlay overlay = new Overlay(question.id(), question.header(), content, WIDTH_EM);
            overlay.setOnEscape(cancel);
            Button no = overlay.addButton(question.no(), cancel);
            no.setId(Ids.no(question.id()));
            Button yes = overlay.addButton(question.yes(), () -> overlays.submit(submitted, go));
            yes.setId(Ids.yes(question.id()));
            return new Form(overlay, no, yes);
        }
    }
}

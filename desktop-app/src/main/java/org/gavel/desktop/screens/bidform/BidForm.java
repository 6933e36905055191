package org.gavel.desktop.screens.bidform;

import java.util.List;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.KeyNames;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SegmentedRow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.prompts.BidConfirmation;

/**
 * The bid control: minus, the amount, plus and one button, with a switch between a bid and a maximum and, if it is
 * offered, buy now. Only the button or Ctrl+Enter sends a bid. A stray Enter only says so, and never confirms a
 * question. Messages and questions appear below the buttons, so that these never move and the second half of a double
 * click cannot confirm a bid.
 */
public final class BidForm extends VBox {
    private final OtherBidderForm otherBidder = new OtherBidderForm(name -> this.onOtherName.accept(name));
    private final Tooltip whoInFull = new Tooltip();

    @FXML
    private Label who;

    @FXML
    private Label heading;

    @FXML
    private SegmentedRow kinds;

    @FXML
    private ToggleButton plain;

    @FXML
    private ToggleButton maximum;

    @FXML
    private Node extras;

    @FXML
    private Button buyNow;

    @FXML
    private Label ownMaximum;

    @FXML
    private HBox control;

    @FXML
    private Button less;

    @FXML
    private TextField amount;

    @FXML
    private Button more;

    @FXML
    private Button bid;

    @FXML
    private Label message;

    @FXML
    private VBox question;

    @FXML
    private Label risk;

    @FXML
    private Button no;

    @FXML
    private Button yes;

    private BidFormModel model;
    private Consumer<String> onOtherName;
    private boolean updating;
    private boolean usedByPointer;

    /**
     * @param onBid called when the user submits the form
     * @param onAnswer receives the user's answer when an unusual bid needs confirmation
     */
    public BidForm(BidFormModel model, Runnable onBid, Consumer<Boolean> onAnswer) {
        this.model = model;
        Fxml.loadInto(this, "bid-form.fxml");
        setUpAmount(onBid);
        setUpQuestion(onAnswer);
        setUpOptions();
        addEventFilter(MouseEvent.MOUSE_PRESSED, event -> usedByPointer = true);
        addEventFilter(KeyEvent.KEY_PRESSED, event -> usedByPointer = false);
        bid.setTooltip(new Tooltip(KeyNames.in(
                "Press Ctrl+Enter in the amount field, or Space on this button. Enter alone does not bid.")));
        bid.setOnAction(event -> onBid.run());
        bid.addEventFilter(KeyEvent.ANY, this::ignoreEnter);
        who.setTooltip(whoInFull);
        getChildren().add(otherBidder);
        Visibility.show(false, otherBidder);
        refresh();
    }

    private void setUpAmount(Runnable onBid) {
        amount.textProperty().addListener((property, was, now) -> {
            if (!updating) {
                model.type(now);
                refresh();
            }
        });
        amount.addEventFilter(KeyEvent.KEY_PRESSED, event -> onKey(event, onBid));
        amount.setOnMouseClicked(event -> {
            if (model.isSuggested()) {
                amount.selectAll();
            }
        });
        less.setOnAction(event -> step(-1));
        more.setOnAction(event -> step(1));
    }

    private void setUpOptions() {
        for (ToggleButton kind : List.of(plain, maximum)) {
            kind.setOnAction(event -> {
                model.useMaximum(kind == maximum);
                refresh();
                focusNextBid();
            });
        }
        // The arrow keys move a toggle group's selection without an action.
        kinds.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode().isArrowKey()) {
                event.consume();
                (model.isMaximum() ? plain : maximum).fire();
            }
        });
        buyNow.addEventFilter(KeyEvent.ANY, this::ignoreEnter);
        buyNow.setOnAction(event -> {
            model.buyNow();
            refresh();
        });
    }

    private void setUpQuestion(Consumer<Boolean> onAnswer) {
        no.setOnAction(event -> onAnswer.accept(false));
        yes.setOnAction(event -> onAnswer.accept(true));
        amount.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                event.consume();
                requestFocus(); // The letters are then the screen's keys again.
            }
        });
        question.addEventFilter(KeyEvent.ANY, event -> {
            ignoreEnter(event);
            if (event.getCode() == KeyCode.ESCAPE && event.getEventType() == KeyEvent.KEY_PRESSED) {
                event.consume();
                onAnswer.accept(false);
            }
        });
    }

    /** Ignores Enter, including the one from a Ctrl+Enter that was held too long. */
    private void ignoreEnter(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER) {
            event.consume();
            if (event.getEventType() == KeyEvent.KEY_PRESSED && !event.isShortcutDown()) {
                model.remind("Enter alone does not bid. Press Space, or click the button.");
                refresh();
            }
        }
    }

    private void step(int increments) {
        model.step(increments);
        refresh();
        focusNextBid();
    }

    private void onKey(KeyEvent event, Runnable onBid) {
        if (event.getCode() == KeyCode.ENTER) {
            event.consume();
            if (event.isShortcutDown()) {
                onBid.run();
            } else {
                model.remind(KeyNames.in("Enter alone does not bid. Press Ctrl+Enter, or click the button."));
                refresh();
            }
        } else if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN) {
            event.consume();
            step(event.getCode() == KeyCode.UP ? 1 : -1);
        }
    }

    /**
     * States who is bidding.
     *
     * @param name the user's name, or an empty string before the user has given one
     * @param paddle the user's paddle in a sale, or 0
     */
    public void showBidder(String name, int paddle) {
        who.setText(
                name.isEmpty()
                        ? "No name set yet"
                        : ReadingOrder.leftToRight("Bidding as " + name + (paddle == 0 ? "" : ", paddle " + paddle)));
        whoInFull.setText(who.getText());
    }

    /** Sets what happens when a seller has entered another name to bid under. */
    public void onOtherName(Consumer<String> action) {
        onOtherName = action;
    }

    /** Asks for another name in place of an amount, or for an amount again. */
    public void offerOtherName(boolean offered) {
        Visibility.show(!offered, control);
        if (!offered && otherBidder.isFocusWithin()) {
            amount.requestFocus();
        }
        Visibility.show(offered, otherBidder);
    }

    /** Moves the focus to the amount, or to the name if one is asked for. */
    public void focusAmount() {
        if (otherBidder.isVisible()) {
            otherBidder.focus();
        } else {
            focusNextBid();
        }
    }

    /**
     * Takes the focus from a button that is about to be disabled or hidden. A keyboard user can type the next amount.
     * After a click the form itself holds the focus, so that letters remain shortcuts.
     */
    public void focusAfterBid() {
        if (usedByPointer) {
            requestFocus();
        } else {
            focusNextBid();
        }
    }

    /** Selects the amount, so that the next bid can be typed immediately. */
    private void focusNextBid() {
        amount.requestFocus();
        amount.selectAll();
    }

    /** Switches to another model, including the amount that was typed there. */
    public void show(BidFormModel other) {
        model = other;
        refresh();
    }

    /** Shows the model. */
    public void refresh() {
        updating = true;
        if (!amount.getText().equals(model.text())) {
            amount.setText(model.text());
            if (amount.isFocused()) {
                amount.selectAll();
            }
        }
        updating = false;
        // The field is never disabled, because the focus would jump to the next control.
        amount.setEditable(model.isOpen() && !model.isLocked() && !model.isCounting());
        amount.setOpacity(model.isOpen() ? 1 : 0.5);
        less.setDisable(!model.canStep(-1));
        more.setDisable(!model.canStep(1));
        BidConfirmation confirmation = model.question();
        if (confirmation != null) {
            risk.setText(confirmation.risk() + " " + confirmation.question());
            yes.setText(model.confirmText());
        }
        showQuestion(confirmation != null);
        showOptions();
        control.pseudoClassStateChanged(BiddingStyles.LONG, BiddingStyles.isLong(model.text()));
        bid.setText(model.buttonText());
        bid.setAccessibleText(model.buttonText() + " on " + model.title());
        bid.setDisable(!model.canSubmit());
        message.setText(model.message());
        BiddingStyles.set(
                message, "label", "small", model.isError() ? "bad-text" : model.isGood() ? "good-text" : "subtle");
    }

    private void showOptions() {
        boolean choice = model.standing().options().takesMaximums() && control.isVisible();
        Visibility.show(choice, kinds);
        Visibility.show(!choice, heading);
        (model.isMaximum() ? maximum : plain).setSelected(true);
        boolean counting = model.isCounting();
        heading.setText(counting ? "Your purchase" : "Your bid");
        amount.setAccessibleText(counting ? "How many" : model.isMaximum() ? "Your maximum" : "Amount of your bid");
        less.setAccessibleText(counting ? "One fewer" : "Lower the amount by one increment");
        more.setAccessibleText(counting ? "One more" : "Raise the amount by one increment");
        Offer purchase = counting ? null : model.purchase();
        if (purchase == null && buyNow.isFocused()) {
            focusAfterBid();
        }
        buyNow.setText(purchase == null ? "" : purchase.action(model.standing().money()) + "…");
        buyNow.setDisable(!model.canBuyNow());
        Visibility.show(purchase != null, buyNow);
        ownMaximum.setText(model.ownMaximum());
        // A question needs the room in a small window.
        Visibility.show(!ownMaximum.getText().isEmpty() && model.question() == null, ownMaximum);
        Visibility.show(buyNow.isVisible() || ownMaximum.isVisible(), extras);
    }

    /**
     * Shows or hides the question. The focus moves before its owner is hidden: first to "No", then back to the form.
     */
    private void showQuestion(boolean asked) {
        if (asked && !question.isVisible()) {
            Visibility.show(true, question);
            no.requestFocus();
        } else if (!asked && (no.isFocused() || yes.isFocused())) {
            focusAfterBid();
        }
        Visibility.show(asked, question);
        Visibility.show(!asked || model.isReminding(), message);
    }
}

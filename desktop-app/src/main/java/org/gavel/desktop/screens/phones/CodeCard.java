package org.gavel.desktop.screens.phones;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.web.WebLinks;

/**
 * A QR code beside its address and some advice. While no node serves the page, only the advice is shown. There is no
 * code for an address that no phone can open.
 */
final class CodeCard extends HBox {
    private static final String COPY = "Copy the link";

    @FXML
    private QrView code;

    @FXML
    private Node details;

    @FXML
    private Label address;

    @FXML
    private Node joinPart;

    @FXML
    private Label joinCode;

    @FXML
    private Button copy;

    @FXML
    private Node callout;

    @FXML
    private Label heading;

    @FXML
    private Label text;

    @FXML
    private TextField command;

    private String link = "";

    CodeCard() {
        Fxml.loadInto(this, "code-card.fxml");
        copy.setOnAction(event -> {
            ClipboardContent content = new ClipboardContent();
            content.putString(link);
            Clipboard.getSystemClipboard().setContent(content);
            copy.setText("Copied");
        });
    }

    /** @param newLink what the code opens, or an empty string while no node serves the page */
    void show(PhoneStatus status, String newLink, PhoneAdvice advice) {
        if (!newLink.equals(link)) {
            link = newLink;
            copy.setText(COPY);
        }
        Visibility.show(!link.isEmpty(), details);
        Visibility.show(status.forPhones().isPresent(), code);
        if (code.isVisible()) {
            code.show(link);
        }
        address.setText(status.shortAddress());
        joinCode.setText(status.links().map(WebLinks::joinCode).orElse(""));
        Visibility.show(!joinCode.getText().isEmpty(), joinPart);
        heading.setText(advice.heading());
        text.setText(advice.text());
        command.setText(advice.command());
        Visibility.show(!advice.command().isEmpty(), command);
        boolean trouble =
                status.links().map(WebLinks::isLoopback).orElse(false) || status.state() == PhoneStatus.State.NO_ANSWER;
        callout.getStyleClass().setAll("advice", "callout", trouble ? "warning" : "plain");
    }
}

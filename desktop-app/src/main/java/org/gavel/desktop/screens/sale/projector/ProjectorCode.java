package org.gavel.desktop.screens.sale.projector;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.phones.QrView;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.web.EventField;

/** The projector's QR code, with the Wi-Fi, the address and the join code for guests who cannot scan it. */
final class ProjectorCode extends VBox {
    private final FittedLabel invitation = new FittedLabel("room-invitation", 1, 40);
    private final QrView code = new QrView();
    private final Label wifi = Labels.of("", "room-address");
    private final Label address = Labels.untruncated("", "room-address");
    private final Label joinCode = Labels.untruncated("", "room-address");
    private final Label wifiWord = Labels.untruncated("", "room-address", "room-name");
    private final Label joinWord = Labels.untruncated("", "room-address", "room-name");
    private final HBox wifiLine = line(wifiWord, wifi);
    private final HBox joinLine = line(joinWord, joinCode);

    ProjectorCode() {
        getStyleClass().addAll("room-card", "room-code");
        setAlignment(Pos.CENTER);
        invitation.setMinHeight(USE_PREF_SIZE);
        setMinSize(USE_PREF_SIZE, 0);
        wifiLine.setPrefWidth(0); // A long name must not widen the card.
        getChildren().addAll(invitation, code, wifiLine, address, joinLine);
    }

    private static HBox line(Label name, Label value) {
        HBox line = new HBox(name, value);
        line.getStyleClass().add("room-fact");
        return line;
    }

    void setSide(double px) {
        code.setPrefSize(px, px);
    }

    /** Shows the code that opens this sale, or nothing while no node answers. */
    void show(GuestLanguage words, PhoneStatus phones, String saleId) {
        wifiWord.setText(words.text("projector.wifi"));
        joinWord.setText(words.text("projector.code"));
        Visibility.show(phones.links().isPresent(), this);
        phones.links().ifPresent(links -> show(words, links, saleId, phones.shortAddress()));
        wifi.setText(ReadingOrder.leftToRight(phones.directory().event().get(EventField.WIFI)));
        Visibility.show(!phones.directory().event().get(EventField.WIFI).isEmpty(), wifiLine);
    }

    private void show(GuestLanguage words, WebLinks links, String saleId, String shortAddress) {
        invitation.setText(words.text(links.isLoopback() ? "projector.thisComputer" : "print.scanToBid"));
        Visibility.show(!links.isLoopback(), code);
        code.show(links.sale(saleId));
        address.setText(shortAddress);
        joinCode.setText(links.joinCode());
        Visibility.show(!links.joinCode().isEmpty(), joinLine);
    }
}

package org.gavel.desktop.screens.sale;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.PhoneStatus;
import org.gavel.desktop.screens.phones.QrView;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.web.WebLinks;

/** The projector's QR code, with the address and the join code for guests who sit too far away to scan it. */
final class ProjectorCode extends VBox {
    private final Label invitation = Labels.untruncated("", "room-invitation");
    private final QrView code = new QrView();
    private final Label address = Labels.untruncated("", "room-address");
    private final Label joinCode = Labels.untruncated("", "room-address");

    ProjectorCode() {
        getStyleClass().add("room-code");
        setAlignment(Pos.CENTER);
        setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(invitation, code, address, joinCode);
    }

    void setSide(double px) {
        code.setPrefSize(px, px);
    }

    /** Shows the code that opens this sale, or nothing while no node answers. */
    void show(PhoneStatus phones, String saleId) {
        Visibility.show(phones.links().isPresent(), this);
        phones.links().ifPresent(links -> show(links, saleId, phones.shortAddress()));
    }

    private void show(WebLinks links, String saleId, String shortAddress) {
        invitation.setText(links.isLoopback() ? "This computer only" : "Scan to bid");
        code.show(links.sale(saleId));
        address.setText(shortAddress);
        joinCode.setText("Join code " + links.joinCode());
        Visibility.show(!links.joinCode().isEmpty(), joinCode);
    }
}

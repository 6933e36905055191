package org.gavel.desktop.screens.cluster;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Visibility;

/** Fills the slot above the ring while it shows no election, power cut or guide, so that the ring keeps its size. */
final class RestingCard {
    private final Node root;

    @FXML
    private Label hint;

    @FXML
    private Button replay;

    @FXML
    private Button guide;

    RestingCard(Desk desk, Runnable showGuide) {
        root = Fxml.load(this, "resting.fxml");
        replay.setOnAction(event -> {
            var elections = desk.view().get().elections().all();
            if (!elections.isEmpty()) {
                desk.past().show(elections.get(elections.size() - 1));
            }
        });
        guide.setOnAction(event -> showGuide.run());
    }

    Node node() {
        return root;
    }

    /**
     * Shows the offers that can work.
     *
     * @param canKill whether this app can kill a node, which the guide also needs
     */
    void show(ClusterView view, boolean canKill) {
        hint.setText(
                canKill
                        ? "Select the manager or an auctioneer, and press K to kill it."
                        : "An election starts when the manager or an auctioneer fails.");
        Visibility.show(!view.elections().all().isEmpty(), replay);
        Visibility.show(canKill, guide);
    }
}

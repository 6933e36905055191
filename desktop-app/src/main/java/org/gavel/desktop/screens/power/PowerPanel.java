package org.gavel.desktop.screens.power;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The parts of the Cluster screen that cut the power and report on the cut. */
public final class PowerPanel {
    private static final double GAP = 8;

    private final Desk desk;
    private final PowerSwitch power;
    private final PowerCutModel model = new PowerCutModel();
    private final PowerCard card = new PowerCard(model::dismiss);
    private final Button cut = new Button("Cut power…", new FontIcon(Feather.POWER));
    private final Button restart = new Button("Restart all", new FontIcon(Feather.REFRESH_CW));
    private final Button restore = new Button("Restore power");
    private final HBox buttons = new HBox(GAP, restore, restart, cut);
    private double fontPx = Preferences.FONT_PX;

    public PowerPanel(Desk desk) {
        this.desk = desk;
        power = new PowerSwitch(desk);
        cut.setId(Ids.Cluster.POWER_CUT);
        cut.setOnAction(event -> power.askAndCut());
        cut.setTooltip(new Tooltip("Cut the power to all nodes"));
        restart.setTooltip(new Tooltip("Restart all stopped nodes"));
        restart.setId(Ids.Cluster.SWITCH_ON);
        restart.setAccessibleText("Restart all stopped nodes");
        restart.setOnAction(event -> power.startStoppedNodes());
        restore.getStyleClass().add("accent");
        restore.setOnAction(event -> power.startStoppedNodes());
        buttons.setAlignment(Pos.CENTER_RIGHT);
        buttons.setMinWidth(Region.USE_PREF_SIZE);
        Visibility.show(false, buttons, restart);
    }

    /** Tells the panel the font size that its card inherits, which decides how many figures fit. */
    public void setFontSize(double px) {
        fontPx = px;
    }

    /** Follows the cluster. Call this on every tick, even while the screen is hidden. */
    public void onTick(Tick tick) {
        if (tick.reset()) {
            model.clear();
        }
        ClusterView view = tick.view();
        if (desk.feed().mode() != FeedMode.REPLAY) { // A recording has no prices or bids to report on.
            model.update(view, desk.board().get());
        }
        model.report().ifPresent(report -> card.show(report, fontPx));
        boolean available = power.isAvailable();
        Visibility.show(available, buttons);
        cut.setDisable(view.alive() == 0);
        restore.setId(view.power().isCut() ? PowerSwitch.RESTORE_ID : null);
        Visibility.show(view.power().isCut(), restore);
        // A single node has its own button.
        Visibility.show(
                available && !view.power().isCut() && power.stoppedNodes(view).size() > 1, restart);
    }

    /** Returns the card for the slot above the ring. */
    public Node card() {
        return card;
    }

    /** Returns whether the card has something to show. */
    public boolean isWanted() {
        return model.report().isPresent();
    }

    /** Returns whether the buttons include Restart all or Restore power. */
    public boolean offersRestart() {
        return restart.isVisible() || restore.isVisible();
    }

    /** Returns the buttons for the ring's heading. They hide themselves where the app cannot control the nodes. */
    public Node buttons() {
        return buttons;
    }
}

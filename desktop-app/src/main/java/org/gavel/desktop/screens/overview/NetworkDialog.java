package org.gavel.desktop.screens.overview;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.event.LocalNetwork;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.TaskDialog;
import org.gavel.node.event.EventNetwork;

/** Lets the organiser choose which of this computer's networks the event uses. */
final class NetworkDialog {
    private static final String ID = "event-network";
    private static final double GAP_PX = 12;

    private NetworkDialog() {}

    /** Returns whether this computer has several networks, or is tied to one and could be set free. */
    static boolean hasChoice(KnownEvent event) {
        String bind = event.saved().network().bind();
        return !bind.equals(EventNetwork.LOOPBACK) && (event.networks().size() > 1 || !bind.equals(EventNetwork.LAN));
    }

    /** Returns the present choice in a word. */
    static String choice(KnownEvent event) {
        String bind = event.saved().network().bind();
        return bind.equals(EventNetwork.LAN) ? "Automatic" : bind;
    }

    static void show(Desk desk, KnownEvent event) {
        EventAccess access = desk.events().orElseThrow();
        VBox form = new VBox(
                GAP_PX,
                Labels.wrapping("Choose the network that the guests' phones use, and the same one on every computer. "
                        + "This computer leaves the event for up to half a minute."));
        List<LocalNetwork> choices = new ArrayList<>(event.networks());
        choices.add(0, new LocalNetwork(EventNetwork.LAN, "Automatic: where the event's other computers are"));
        ToggleGroup group = new ToggleGroup();
        for (LocalNetwork network : choices) {
            RadioButton button = new RadioButton(network.description());
            button.setId(ID + "-" + network.bind());
            button.setMnemonicParsing(false);
            button.setUserData(network.bind());
            button.setToggleGroup(group);
            button.setSelected(group.getSelectedToggle() == null
                    || network.bind().equals(event.saved().network().bind()));
            form.getChildren().add(button);
        }
        new TaskDialog<>(
                desk,
                ID,
                "Network of this computer",
                form,
                new TaskDialog.Task<KnownEvent>(
                        "Use this network",
                        "Moving to the network…",
                        () -> {
                            String bind = (String) group.getSelectedToggle().getUserData();
                            return () -> access.useNetwork(event.name(), bind);
                        },
                        desk::openEvent,
                        moved -> Notice.of(moved.saved().title(), "The event uses the chosen network.")));
    }
}

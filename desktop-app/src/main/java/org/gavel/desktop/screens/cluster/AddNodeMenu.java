package org.gavel.desktop.screens.cluster;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.identity.Uid;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The menu that starts one more node, with an ID of the user's choice. */
final class AddNodeMenu extends MenuButton {
    static final String QUESTION = "node-id-question";
    static final String FIELD = "node-id";

    private static final int DIGITS = 4;

    private final Desk desk;
    private final NodeActions actions;
    /** The IDs chosen for each feed, whose nodes may not be in view yet, or no longer. */
    private final Map<ClusterFeed, Set<Uid>> chosen = new WeakHashMap<>();

    AddNodeMenu(Desk desk, NodeActions actions) {
        super("Add node", new FontIcon(Feather.PLUS));
        this.desk = desk;
        this.actions = actions;
        setId(Ids.START_NODE);
        setAccessibleText(getText());
        setMinWidth(USE_PREF_SIZE);
        setTooltip(new Tooltip("Start one more node"));
        add("With the highest ID", () -> start(ShortIds::above));
        add("With the lowest ID", () -> start(ShortIds::below));
        add("With a random ID", () -> actions.addNode(Uid.NOBODY));
        add("With a typed ID…", this::ask);
    }

    private void add(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setOnAction(event -> action.run());
        getItems().add(item);
    }

    /** A node that is down keeps its ID, because it may return. */
    private List<Uid> taken() {
        return desk.view().get().nodes().stream().map(NodeView::uid).toList();
    }

    private void start(Function<Collection<Uid>, Uid> choice) {
        try {
            Set<Uid> own = chosen.computeIfAbsent(desk.feed(), feed -> new HashSet<>());
            Uid uid = choice.apply(Stream.concat(taken().stream(), own.stream()).toList());
            own.add(uid);
            actions.addNode(uid);
        } catch (IllegalArgumentException e) {
            desk.notify(Notice.warning("No node was started", e.getMessage()));
        }
    }

    private void ask() {
        TextField field = new TextField();
        field.setId(FIELD);
        field.setAccessibleText("Node ID");
        Dialogs.askForText(
                desk,
                new Dialogs.Question(
                        QUESTION,
                        "Add a node",
                        "Type four hexadecimal digits, such as 7a00. The highest ID wins an election.",
                        "Add node",
                        "Cancel"),
                field,
                this::complaint,
                typed -> typed.length() >= DIGITS,
                typed -> start(ignored -> ShortIds.parseFree(typed.strip(), taken())));
    }

    private String complaint(String typed) {
        try {
            ShortIds.parseFree(typed.strip(), taken());
            return "";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }
}

package org.gavel.desktop.screens.cluster;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javafx.fxml.FXML;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows the Activity list. */
final class ActivityCard {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final Desk desk;
    private final Node root;
    private List<ActivityEntry> shown = List.of();

    @FXML
    private Button timeline;

    @FXML
    private Label none;

    @FXML
    private VBox rows;

    ActivityCard(Desk desk) {
        this.desk = desk;
        root = Fxml.load(this, "activity.fxml");
        timeline.setOnAction(event -> desk.open(ScreenId.TIMELINE));
    }

    Node node() {
        return root;
    }

    /** Shows the entries. Unchanged ones keep their controls. */
    void show(List<ActivityEntry> entries) {
        if (entries.equals(shown)) {
            return;
        }
        Map<ActivityEntry, Node> reusable = new HashMap<>();
        for (int i = 0; i < shown.size(); i++) {
            reusable.put(shown.get(i), rows.getChildren().get(i));
        }
        List<Node> wanted = entries.stream()
                .map(entry -> reusable.containsKey(entry) ? reusable.remove(entry) : row(entry))
                .toList();
        rows.getChildren().retainAll(wanted);
        for (int i = 0; i < wanted.size(); i++) {
            if (rows.getChildren().indexOf(wanted.get(i)) != i) {
                rows.getChildren().remove(wanted.get(i));
                rows.getChildren().add(i, wanted.get(i));
            }
        }
        shown = entries;
        Visibility.show(entries.isEmpty(), none);
    }

    private Node row(ActivityEntry entry) {
        Text strong = new Text(entry.strong());
        strong.getStyleClass().add("strong");
        TextFlow headline =
                new TextFlow(new Text(ReadingOrder.leftToRight(entry.before())), strong, new Text(entry.after()));
        headline.getStyleClass().add("activity-headline");
        String time = TIME.format(Instant.ofEpochMilli(entry.atMs()));
        HBox first = line(headline, Labels.untruncated(time, "caption"));
        HBox second = line(Labels.wrapping(ReadingOrder.leftToRight(entry.detail()), "caption"));
        if (entry.election() != null || entry.story() != null) {
            Button replay = new Button("Replay");
            replay.getStyleClass().addAll("link", "activity-replay");
            replay.setMinWidth(Button.USE_PREF_SIZE);
            replay.setAccessibleText(
                    (entry.election() == null ? "Replay: " : "Replay the election in which ") + entry.headline());
            replay.setOnAction(event -> replay(entry));
            second.getChildren().add(replay);
        }
        Visibility.show(!entry.detail().isEmpty() || entry.story() != null, second);
        VBox words = new VBox(first, second);
        words.getStyleClass().add("activity-words");
        HBox.setHgrow(words, Priority.ALWAYS);
        StackPane mark = new StackPane(mark(entry.kind()));
        mark.getStyleClass().add("activity-mark");
        HBox row = new HBox(mark, words);
        row.getStyleClass().addAll("activity-row", "divided");
        row.setAccessibleRole(AccessibleRole.TEXT);
        row.setAccessibleText(entry.headline() + ". " + entry.detail() + ". " + time);
        return row;
    }

    private void replay(ActivityEntry entry) {
        if (entry.election() == null) {
            desk.past().show(entry.story());
        } else {
            desk.past().show(entry.election());
        }
    }

    private static HBox line(Region growing, Node... others) {
        HBox line = new HBox(growing);
        line.getChildren().addAll(others);
        line.getStyleClass().add("activity-line");
        growing.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(growing, Priority.ALWAYS);
        return line;
    }

    private static Node mark(ActivityEntry.Kind kind) {
        return switch (kind) {
            case BID -> new FontIcon(Feather.ARROW_UP);
            case MANAGER -> new RoleMark(RoleMark.Kind.MANAGER);
            case AUCTIONEER -> new RoleMark(RoleMark.Kind.AUCTIONEER);
            case DOWN -> new RoleMark(RoleMark.Kind.CRASHED);
            case UP -> new FontIcon(Feather.PLUS);
            case FOLLOWER -> new RoleMark(RoleMark.Kind.FOLLOWER);
            case BIDDER -> new FontIcon(Feather.USER);
            case FAULT -> new FontIcon(Feather.ZAP);
            case PAUSED -> new FontIcon(Feather.PAUSE);
            case STARTED -> new FontIcon(Feather.PLAY);
            case ENDED -> new FontIcon(Feather.CHECK);
        };
    }
}

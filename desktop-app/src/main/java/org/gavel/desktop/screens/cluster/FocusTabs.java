package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.gavel.desktop.model.Accounts;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;

/** Chooses the group in focus: an auction, or the manager's. Auctions that have no room for a tab are in a menu. */
final class FocusTabs extends HBox {
    private static final int AUCTION_TABS_MAX = 2;
    private static final Choice MANAGER = new Choice("", "Manager");

    private record Choice(String auctionId, String title) {}

    private final Consumer<String> choose;
    private final Map<Choice, Label> counts = new HashMap<>();
    private List<Choice> choices = List.of();

    /** @param choose receives the ID of the chosen auction, or an empty string for the manager's group */
    FocusTabs(Consumer<String> choose) {
        this.choose = choose;
        setId(ClusterIds.FOCUS);
        getStyleClass().add("focus-tabs");
    }

    /** Lists the running auctions, and the one beside the ring even if it has ended. */
    void show(List<BoardLine> board, String besideRing, String inFocus, Accounts accounts) {
        List<Choice> wanted = new ArrayList<>();
        for (BoardLine line : board) {
            Choice choice = new Choice(line.auctionId(), line.title());
            if (line.auctionId().equals(inFocus.isEmpty() ? besideRing : inFocus)) {
                wanted.add(Math.min(wanted.size(), AUCTION_TABS_MAX - 1), choice);
            } else if (!line.over()) {
                wanted.add(choice);
            }
        }
        wanted.add(Math.min(wanted.size(), AUCTION_TABS_MAX), MANAGER);
        if (!wanted.equals(choices)) {
            if (getScene() != null && Visibility.isWithin(getScene().getFocusOwner(), this)) {
                requestFocus(); // The focus would otherwise pass to a node, and select it.
            }
            choices = wanted;
            rebuild();
        }
        counts.forEach((choice, label) -> showCount(
                label,
                choice.equals(MANAGER)
                        ? VoteCount.of(accounts.ring())
                        : accounts.auction(choice.auctionId())
                                .map(VoteCount::of)
                                .orElse(VoteCount.NONE)));
        for (int i = 0; i <= choices.indexOf(MANAGER); i++) {
            ((ToggleButton) getChildren().get(i))
                    .setSelected(choices.get(i).auctionId().equals(inFocus));
        }
    }

    private static void showCount(Label label, VoteCount count) {
        label.setText(count.brief());
        label.setAccessibleText(count.headline());
        if (!label.getStyleClass().contains(count.tone().styleClass())) {
            label.getStyleClass().setAll("label", "tab-count", count.tone().styleClass());
        }
    }

    private void rebuild() {
        counts.clear();
        choices.forEach(choice -> counts.put(choice, Labels.untruncated("")));
        int tabs = choices.indexOf(MANAGER) + 1;
        getChildren().setAll(choices.stream().limit(tabs).map(this::tab).toList());
        if (choices.size() > tabs) {
            MenuButton more = new MenuButton(choices.size() - tabs + " more");
            more.getStyleClass().add("flat");
            more.setMinWidth(USE_PREF_SIZE);
            for (Choice choice : choices.subList(tabs, choices.size())) {
                MenuItem item = new MenuItem(choice.title() + " (" + choice.auctionId() + ")", counts.get(choice));
                item.setMnemonicParsing(false);
                item.setOnAction(event -> choose.accept(choice.auctionId()));
                more.getItems().add(item);
            }
            getChildren().add(more);
        }
    }

    private ToggleButton tab(Choice choice) {
        ToggleButton tab = new ToggleButton(choice.title(), counts.get(choice));
        tab.setMnemonicParsing(false);
        tab.setMinWidth(choice.equals(MANAGER) ? USE_PREF_SIZE : 0);
        tab.setTooltip(new Tooltip(choice.title()));
        tab.setOnAction(event -> choose.accept(choice.auctionId()));
        return tab;
    }
}

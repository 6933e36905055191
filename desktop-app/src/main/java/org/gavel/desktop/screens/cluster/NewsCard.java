package org.gavel.desktop.screens.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.status.GroupState;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows faults and warnings in the slot above the ring, or else that all is well. */
final class NewsCard extends HBox {
    private static final PseudoClass CALM = PseudoClass.getPseudoClass("calm");
    private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");
    private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
    /** A longer headline is set in a smaller font. */
    private static final int HEADLINE_CHARS = 80;

    private static final double DETAILS_WIDTH_EM = 40;

    private final Desk desk;
    private final NodeActions actions;
    private final Label headline = Labels.wrapping("", "news-headline");
    private final Label detail = Labels.wrapping("", "small");
    private final VBox words = new VBox(headline, detail);
    private final Button more;
    private final Button replay;
    private final Button guide;
    private final Button restart;
    private final Button heal;
    private final Button close;
    /** The banners that the user has closed. One is shown again if it goes away and comes back. */
    private final Set<String> closed = new HashSet<>();

    private List<Banner> banners = List.of();
    private List<String> lines = List.of();

    NewsCard(Desk desk, NodeActions actions, Runnable showGuide) {
        this.desk = desk;
        this.actions = actions;
        setId(ClusterIds.NEWS);
        getStyleClass().addAll("card", "news-card");
        words.getStyleClass().add("news-words");
        words.setMinSize(0, 0);
        words.setPrefWidth(0);
        setHgrow(words, Priority.ALWAYS);
        getChildren().add(words);
        more = addButton(ClusterIds.NEWS_DETAILS, "Details", this::showDetails, "link");
        replay = addButton("replay-last-election", "Replay last", this::replayLast);
        replay.setAccessibleText("Replay the last election");
        guide = addButton(ClusterIds.SHOW_GUIDE, "Show guide", showGuide);
        restart = addButton(
                "restart-voter",
                "",
                () -> restartable().ifPresent(node -> actions.perform(NodeAction.RESTART, node.uid())),
                "accent");
        restart.setMnemonicParsing(false);
        heal = addButton(ClusterIds.HEAL_ALL, "Heal all", actions::healAll, "accent");
        close = addButton(
                "close-news",
                "",
                () -> banners.forEach(banner -> closed.add(banner.sentence())),
                "flat",
                "button-icon");
        close.setGraphic(new FontIcon(Feather.X));
        close.setAccessibleText("Close this message");
    }

    private Button addButton(String id, String text, Runnable action, String... styles) {
        Button button = new Button(text);
        button.setId(id);
        button.getStyleClass().addAll(styles);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        getChildren().add(button);
        return button;
    }

    /**
     * Shows the cluster as it is now, and returns how urgent that is.
     *
     * @param result the outcome of the last election, or an empty string
     * @param canKill whether this app can kill a node, which the guide also needs
     */
    News.Urgency show(String result, boolean canKill) {
        ClusterView view = desk.view().get();
        closed.retainAll(view.banners().stream().map(Banner::sentence).toList());
        banners = view.banners().stream()
                .filter(banner -> !closed.contains(banner.sentence()))
                .toList();
        News news = News.of(view, banners, result);
        boolean calm = news.urgency() == News.Urgency.CALM;
        String hint = canKill
                ? "To see an election, select the manager or an auctioneer, and press K to kill it."
                : "An election starts when the manager or an auctioneer fails.";
        lines = calm && banners.isEmpty() ? List.of(news.lines().get(0), hint) : news.lines();
        pseudoClassStateChanged(CALM, calm);
        pseudoClassStateChanged(
                PAUSED, News.withoutQuorum(view).stream().anyMatch(group -> group.state() == GroupState.PAUSED));
        Optional<NodeView> voter = restartable();
        voter.ifPresent(node -> restart.setText("Restart " + node.name()));
        offer(voter.isPresent(), restart);
        offer(!write() || banners.stream().anyMatch(banner -> !banner.details().isEmpty()), more);
        offer(news.urgency() != News.Urgency.FAULT && !view.elections().all().isEmpty(), replay);
        offer(news.urgency() != News.Urgency.FAULT && canKill, guide);
        offer(
                actions.anything() && InjectedFaults.of(view).lines().stream().anyMatch(InjectedFaults.Line::canHeal),
                heal);
        offer(news.urgency() != News.Urgency.FAULT && !banners.isEmpty(), close);
        return news.urgency();
    }

    /** Returns the first node that the advice names, and that this app can restart. */
    private Optional<NodeView> restartable() {
        ClusterView view = desk.view().get();
        return News.withoutQuorum(view).stream()
                .flatMap(group -> group.remedy().candidates().stream())
                .flatMap(voter -> view.node(voter.uid()).stream())
                .filter(node -> actions.whyNot(NodeAction.RESTART, node).isEmpty())
                .findFirst();
    }

    /** Writes as many whole lines as there is room for, and returns whether those are all. */
    private boolean write() {
        headline.setText(ReadingOrder.leftToRight(lines.get(0)));
        pseudoClassStateChanged(LONG, lines.get(0).length() > HEADLINE_CHARS);
        int count = lines.size() + 1;
        do {
            count--;
            detail.setText(ReadingOrder.leftToRight(String.join(" ", lines.subList(1, count))));
            Visibility.show(count > 1, detail);
        } while (count > 1 && words.getWidth() > 0 && words.prefHeight(words.getWidth()) > words.getHeight());
        return count == lines.size();
    }

    private void offer(boolean wanted, Button button) {
        if (!wanted && button.isFocused()) {
            requestFocus(); // The focus would otherwise pass to a node, and select it.
        }
        Visibility.show(wanted, button);
    }

    private void replayLast() {
        List<Election> elections = desk.view().get().elections().all();
        if (!elections.isEmpty()) {
            desk.past().show(elections.get(elections.size() - 1));
        }
    }

    private void showDetails() {
        VBox content = new VBox(8);
        Stream.concat(lines.stream(), banners.stream().map(Banner::details))
                .filter(line -> !line.isEmpty())
                .distinct()
                .forEach(line -> content.getChildren().add(Labels.wrapping(ReadingOrder.leftToRight(line))));
        Overlay overlay = new Overlay("all-news", "The state of the cluster", content, DETAILS_WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }
}

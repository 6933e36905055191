package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Labels;
import org.gavel.protocol.client.AuctionInfo;

/** In the middle of the circle: what is sold, and how that goes. */
final class RingCentre extends VBox {
    /** With more auctions each has one line. */
    private static final int TALL_MAX = 2;
    private static final int SHOWN_MAX = 8;
    /** In a narrower circle the text is smaller, so that a price stays on its line. */
    private static final double TIGHT_BELOW_EM = 11;
    /** The corners of a line are empty. */
    private static final double SLACK_EM = 0.4;

    private record Shown(List<GroupView> groups, List<Optional<AuctionInfo.Copies>> standstills, List<BoardLine> board, boolean stale, double width, String chosen) { }

    private Shown shown;
    private String chosen = "";
    private List<BoardLine> board = List.of();
    private boolean tight;

    RingCentre() {
        getStyleClass().add("ring-centre");
        setAlignment(Pos.CENTER);
        setMouseTransparent(true);
        // Sized and placed here, about the circle's centre.
        setManaged(false);
    }

    /** This auction stands out among several; empty for none. */
    void choose(String auctionId) {
        chosen = auctionId;
    }

    /** What the table beside the ring says, so that both say the same; an auction that is not on it is told by its nodes alone. */
    void board(List<BoardLine> lines) {
        board = lines;
    }

    void show(ClusterView view, RingLayout layout, double em) {
        double inside = GroupLayer.innerRadius(layout, view.groups().size(), em);
        double width = 2 * Math.max(4 * em, inside * 0.9);
        Shown now = new Shown(view.groups(), view.groups().stream().map(group -> view.market().standstill(group.auctionId())).toList(), board, view.isStale(), width, chosen);
        if (!Objects.equals(now, shown)) {
            shown = now;
            tight = width < TIGHT_BELOW_EM * em;
            getStyleClass().setAll(tight ? List.of("ring-centre", "tight") : List.of("ring-centre"));
            setVisible(true);
            if (view.groups().isEmpty()) {
                getChildren().setAll(line(view.nodes().isEmpty() ? "" : view.isStale() ? "Connection lost" : "No auctions running", "subtle"));
            } else if (!isWithin(inside + SLACK_EM * em, lines(view, tight ? 1 : TALL_MAX))) {
                // In the smallest rings it would stand on the groups' arcs: those say who sells, and whether they elect; the rest is in the table.
                setVisible(isWithin(inside + SLACK_EM * em, lines(view, 0)));
            }
        }
        double height = prefHeight(width);
        resizeRelocate(layout.centreX() - width / 2, layout.centreY() - height / 2, width, height);
    }

    /** Takes these lines, and tells whether they stay within such a circle. */
    private boolean isWithin(double radius, List<Node> lines) {
        getChildren().setAll(lines);
        applyCss();
        double top = -prefHeight(shown.width()) / 2;
        boolean within = true;
        for (Node line : lines) {
            double below = top + line.prefHeight(shown.width());
            within &= Math.hypot(Math.min(shown.width(), line.prefWidth(-1)) / 2, Math.max(Math.abs(top), Math.abs(below))) <= radius;
            top = below;
        }
        return within;
    }

    /** @param tallMax so many auctions have several lines each */
    private List<Node> lines(ClusterView view, int tallMax) {
        List<Node> lines = new ArrayList<>();
        List<GroupView> groups = view.groups();
        boolean alone = !chosen.isEmpty() && groups.stream().anyMatch(group -> group.auctionId().equals(chosen));
        if (groups.size() > tallMax && alone) {
            groups = groups.stream().filter(group -> group.auctionId().equals(chosen)).toList();
        }
        for (GroupView group : groups.subList(0, Math.min(SHOWN_MAX, groups.size()))) {
            BoardLine told = board.stream().filter(each -> each.auctionId().equals(group.auctionId()) && !each.bids().isEmpty()).findFirst().orElse(null);
            String price = told == null ? "" : told.price() + (tight ? "\n" : " · ") + told.bids();
            if (groups.size() <= tallMax) {
                lines.add(line(group.auctionId(), "auction"));
                lines.add(state(group, view.market().standstill(group.auctionId())));
                lines.add(line(price, "mono"));
            } else {
                lines.add(line(group.auctionId() + (group.electing() ? " electing" : price.isEmpty() ? "" : (groups.size() == 1 ? "\n" : "  ") + told.price()),
                    group.electing() ? "electing" : "auction-line"));
            }
        }
        if (groups.size() > SHOWN_MAX) {
            lines.add(line("and " + (groups.size() - SHOWN_MAX) + " more", "subtle"));
        }
        return lines;
    }

    private static Label state(GroupView group, Optional<AuctionInfo.Copies> standstill) {
        if (standstill.isPresent()) {
            return line("paused: " + standstill.get().here() + " of " + standstill.get().total() + " replicas up", "paused");
        }
        return group.electing() ? line("electing an auctioneer", "electing") : group.notice().isEmpty() ? line("running, " + group.followers() + (group.followers() == 1 ? " follower" : " followers"), "subtle") : line(group.notice(), "paused");
    }

    private static Label line(String text, String styleClass) {
        Label label = Labels.of(text, styleClass);
        label.setWrapText(true);
        label.setTextAlignment(javafx.scene.text.TextAlignment.CENTER);
        return label;
    }
}

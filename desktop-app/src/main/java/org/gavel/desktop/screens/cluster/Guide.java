package org.gavel.desktop.screens.cluster;

import java.util.Optional;
import javafx.scene.Node;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.protocol.identity.Uid;

/** Connects the first-minute guide to the bid panel, the node actions and the preferences. */
final class Guide {
    private final Desk desk;
    private final BidPanel bids;
    private final NodeActions actions;
    private final GuideModel model;
    private final GuideCard card;

    Guide(Desk desk, BidPanel bids, NodeActions actions) {
        this.desk = desk;
        this.bids = bids;
        this.actions = actions;
        model = new GuideModel(node -> actions.whyNot(NodeAction.KILL, node));
        card = new GuideCard(desk, model, this::perform);
    }

    void reset() {
        model.reset();
    }

    /** Follows the cluster, even while the guide is hidden. */
    void update(ClusterView presented) {
        String auctionId = bids.auctionId();
        BoardLine line = desk.board().get().stream()
                .filter(each -> each.auctionId().equals(auctionId))
                .findFirst()
                .orElse(null);
        model.update(presented, line, bids.progress(), bids.hasBid(auctionId));
        card.show();
    }

    void onKilled(Uid uid) {
        model.onKilled(uid);
    }

    boolean isPossible() {
        return model.isPossible();
    }

    boolean isWanted() {
        return isPossible() && !desk.preferences().get().guideHidden();
    }

    /** Returns whether the guide is showing its first step. */
    boolean isAtStart() {
        return isWanted() && model.current().equals(Optional.of(GuideModel.Task.START));
    }

    Node node() {
        return card.node();
    }

    void focus() {
        card.focus();
    }

    private void perform(GuideModel.Task task) {
        switch (task) {
            case START -> {
                desk.past().expect(StoryKind.AUCTION_STARTS);
                bids.startSample();
            }
            case BID -> {
                desk.past().expect(StoryKind.BID);
                bids.bidMinimum();
            }
            case KILL -> model.auctioneer().ifPresent(node -> actions.perform(NodeAction.KILL, node.uid()));
        }
    }
}

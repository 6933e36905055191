package org.gavel.desktop.screens.learn;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryBook;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.screens.election.StoryPanel;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.LessonAuction;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;

/** Arranges the pictures of a lesson: the ring, the steps of a story above it, and a diagram beside or below it. */
final class LessonStage extends BorderPane {
    /** From this width, a card fits beside the ring. The first window on a screen of 1366 pixels has it. */
    private static final double WIDE_EM = 56;
    /** From this width, a message diagram is beside the ring. Below the ring, it has room for only a few messages. */
    private static final double LANES_BESIDE_EM = 50;

    /** From this height, the legend fits between the ring and a diagram below it. */
    private static final double LEGEND_FROM_EM = 54;

    /** The steps of an election need this width. */
    private static final double STEPS_EM = 40;

    private static final double SLOT_EM = 9.143;
    private static final double TOKENS_EM = 22;
    private static final double DIAGRAM_MIN_EM = 29;
    private static final double DIAGRAM_SHARE = 0.48;
    /** These two are the room that the cards have in the smallest window at the default font size. */
    private static final double WIDTH_MIN_EM = 42;

    private static final double HEIGHT_MIN_EM = 43;

    private final Desk desk;
    private final LessonRing ring;
    private final BorderPane page;
    private final StoryPanel election;
    private final DiagramCard diagram = new DiagramCard();
    private final StoryBook stories = new StoryBook();
    /** The join that has begun to play by itself, or null. */
    private Story.Id played;

    private int em;

    /** @param page the pane around the stage and the text, whose top takes the steps if the stage is too narrow */
    LessonStage(Desk desk, LessonRing ring, BorderPane page) {
        this.page = page;
        this.desk = desk;
        this.ring = ring;
        election = StoryPanel.forLesson(desk);
        setCenter(ring);
        setMinSize(0, 0);
        desk.letters().addListener((property, before, now) -> fit());
        layoutBoundsProperty().addListener((property, before, now) -> fit());
        fit();
    }

    /** Lets a large font grow only as far as the cards have room, because they would otherwise crowd out the ring. */
    private void fit() {
        int fitting = (int) Math.min(getWidth() / WIDTH_MIN_EM, getHeight() / HEIGHT_MIN_EM);
        em = Math.min(desk.letters().get(), Math.max(Preferences.FONT_PX, fitting));
        setStyle(em < desk.letters().get() ? "-fx-font-size: " + em + "px;" : "");
        election.slot().setStyle(getStyle());
        diagram.setFontSize(em);
        election.setFontSize(em);
    }

    /** Shows the ring as the election panel presents it, with these auctions in its centre. */
    void showRing(Tick tick, Partition partition, List<LessonAuction> auctions, OptionalLong joinWantedSinceMs) {
        if (tick.reset()) {
            election.reset();
            played = null;
        }
        stories.absorb(tick);
        election.update(stories);
        playJoin(joinWantedSinceMs.orElse(Long.MAX_VALUE));
        List<BoardLine> board = auctions.stream()
                .map(one -> BoardLine.of(one.auctionId(), one.title(), one.priceCents(), one.bids(), MoneyFormat.PLAIN))
                .toList();
        ring.showPartition(partition);
        ring.show(tick, partition.fromEachSide(election.present(tick.view())), board);
    }

    /** Plays the first join since this time once, and then offers it again. */
    private void playJoin(long sinceMs) {
        Optional<Story> join = stories.all().stream()
                .filter(story -> story.kind() == StoryKind.NODE_JOINS && story.atMs() >= sinceMs)
                .findFirst();
        join.filter(story -> !story.id().equals(played)).ifPresent(story -> {
            played = story.id();
            election.play(story);
        });
        ring.offerReplay(join.filter(story -> !election.isPresenting()).map(story -> () -> election.play(story)));
    }

    boolean isPresentingElection() {
        return election.isPresenting();
    }

    /** Shows the cards around the ring. An election that is playing covers the diagram. */
    void showCards(DiagramPlayback playback) {
        double gap = PageCard.GAP_EM * em;
        boolean wide = getWidth() >= WIDE_EM * em;
        boolean drawn = !election.isPresenting() && !playback.current().equals(Diagram.NONE);
        // Tables alone are short, so only a message diagram needs the full height.
        boolean tall = drawn
                && getWidth() >= LANES_BESIDE_EM * em
                && !playback.current().lanes().isEmpty();
        diagram.show(playback, tall);
        Region beside = tall ? diagram.root() : wide && !drawn && election.wantsSide() ? election.side() : null;
        Region below = drawn && !tall ? diagram.root() : null;
        if (getBottom() != below) {
            setBottom(null);
        }
        if (beside != null) {
            beside.setPrefWidth(tall ? Math.max(DIAGRAM_MIN_EM * em, DIAGRAM_SHARE * getWidth()) : TOKENS_EM * em);
        }
        election.slot().setMinHeight(SLOT_EM * em);
        setRight(spaced(beside, new Insets(0, 0, 0, gap)));
        setBottom(spaced(below, new Insets(gap, 0, 0, 0)));
        boolean narrow = getWidth() < STEPS_EM * em;
        (narrow ? this : page).setTop(null);
        (narrow ? page : this)
                .setTop(spaced(election.wantsSlot() && !drawn ? election.slot() : null, new Insets(0, 0, gap, 0)));
        ring.setCompact(below != null && getHeight() < LEGEND_FROM_EM * em);
    }

    private static Node spaced(Region card, Insets margin) {
        if (card != null && !margin.equals(getMargin(card))) {
            setMargin(card, margin);
        }
        return card;
    }

    /** Passes a key to the diagram or to the election's step bar, and returns whether it was used. */
    boolean onKey(KeyEvent event) {
        return diagram.onKey(event) || election.onKey(event);
    }
}

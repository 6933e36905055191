package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.Node;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.TokenView;
import org.gavel.desktop.model.election.Flight;

/** Draws the messages of the election that is on show. */
final class TokenLayer extends Group {
    /** More messages than this would cover each other, so those in flight become dots without a trail. */
    private static final int LABELLED_MAX = 16;

    private static final int CALLOUTS_MAX = 2;

    private final Group trails = new Group();
    private final Group pills = new Group();
    private final Group callouts = new Group();
    private final Map<Long, TokenFigure> figures = new HashMap<>();
    private List<Bounds> names = List.of();
    private Seating seating;
    private long movedMs;

    TokenLayer() {
        getChildren().addAll(trails, pills, callouts);
        getChildren().forEach(layer -> layer.setManaged(false));
    }

    /** @param centre the text in the middle of the ring, which callouts avoid */
    void show(ClusterView view, Seating newSeating, Bounds centre, boolean still, Set<Mark> marks) {
        if (newSeating != seating) {
            seating = newSeating;
            clear();
        }
        List<TokenView> tokens = view.tokens();
        Set<Long> present = new HashSet<>();
        int explained = 0;
        for (TokenView token : tokens) {
            if (seating.onSameSide(token.from(), token.to())) {
                present.add(token.id());
                boolean decided = token.fate() != Flight.Fate.PASSED
                        || !token.comparison().isEmpty();
                boolean callout = decided && explained++ < CALLOUTS_MAX;
                figures.computeIfAbsent(token.id(), id -> figure(token))
                        .show(token, callout || tokens.size() <= LABELLED_MAX, callout ? centre : null, still);
                marks.add(TokenFigure.mark(token));
            }
        }
        figures.entrySet().removeIf(each -> {
            boolean gone = !present.contains(each.getKey());
            if (gone) {
                each.getValue().remove();
            }
            return gone;
        });
    }

    /** Sets the labels that no message may cover. */
    void avoid(List<Bounds> labels) {
        names = labels;
        figures.values().forEach(figure -> figure.avoid(labels));
    }

    private TokenFigure figure(TokenView token) {
        TokenFigure figure = new TokenFigure(token, seating, trails, pills, callouts);
        figure.avoid(names);
        return figure;
    }

    /** Moves the messages towards their places, and returns whether any has not reached its place. */
    boolean move(long clockMs) {
        long elapsedMs = clockMs - movedMs;
        movedMs = clockMs;
        boolean moving = false;
        for (TokenFigure figure : figures.values()) {
            moving |= figure.move(elapsedMs);
        }
        // A callout hides a waiting token whole, because half an ID would read as part of the comparison. Of two equal
        // messages that arrive together, one stands for both.
        List<Pill> visible = new ArrayList<>();
        for (Node child : pills.getChildren()) {
            Pill pill = (Pill) child;
            Bounds box = pill.getBoundsInParent();
            pill.setVisible(callouts.getChildren().stream().noneMatch(callout -> ((Callout) callout).covers(box))
                    && visible.stream()
                            .noneMatch(other ->
                                    other.getText().equals(pill.getText()) && box.intersects(other.getBoundsInParent()))
                    && (pill.getText().isEmpty() || visible.add(pill)));
        }
        return moving;
    }

    void clear() {
        figures.values().forEach(TokenFigure::remove);
        figures.clear();
    }
}

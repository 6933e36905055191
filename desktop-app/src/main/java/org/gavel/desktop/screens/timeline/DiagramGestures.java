package org.gavel.desktop.screens.timeline;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

/** Lets the mouse and the keyboard select, pan and zoom in a diagram. */
final class DiagramGestures {
    static final double ZOOM_STEP = 1.4;

    private static final double LANE_STEP = 48;
    /** The wheel reports this distance per notch. */
    private static final double NOTCH = 40;

    private final SpaceTimePane pane;
    private final Consumer<TimelineEntry> onSelect;
    private double dragX;
    private double dragY;

    private DiagramGestures(SpaceTimePane pane, Consumer<TimelineEntry> onSelect) {
        this.pane = pane;
        this.onSelect = onSelect;
    }

    /** Adds the handlers. {@code onSelect} receives null when the user clears the selection. */
    static void install(SpaceTimePane pane, Consumer<TimelineEntry> onSelect) {
        DiagramGestures gestures = new DiagramGestures(pane, onSelect);
        pane.setFocusTraversable(true);
        pane.setAccessibleHelp("Left and Right select an event. Page Up and Page Down go to a bid or an election."
                + " Enter replays an election. Plus and Minus zoom. End follows new events.");
        pane.setOnMousePressed(gestures::pressed);
        pane.setOnMouseDragged(gestures::dragged);
        pane.setOnMouseClicked(gestures::clicked);
        pane.setOnScroll(gestures::scrolled);
        pane.setOnZoom(event -> gestures.zoom(event.getZoomFactor(), event.getX()));
        pane.setOnKeyPressed(gestures::key);
    }

    private void pressed(MouseEvent event) {
        pane.requestFocus();
        dragX = event.getX();
        dragY = event.getY();
    }

    private void dragged(MouseEvent event) {
        if (!event.isStillSincePress()) {
            pan(event.getX() - dragX);
            pane.scrollLanes((dragY - event.getY()) / pane.unit());
            dragX = event.getX();
            dragY = event.getY();
        }
    }

    private void clicked(MouseEvent event) {
        if (event.getClickCount() == 2) {
            pane.boxAt(event.getX()).ifPresent(box -> pane.move(view -> view.fit(box)));
        } else if (event.isStillSincePress()) {
            onSelect.accept(pane.markAt(event.getX(), event.getY())
                    .map(SpaceTimeDiagram.Mark::entry)
                    .orElse(null));
        }
    }

    /** The wheel moves through time, except over the lane headers, where it scrolls the lanes. */
    private void scrolled(ScrollEvent event) {
        if (event.isShortcutDown()) {
            zoom(Math.pow(ZOOM_STEP, event.getDeltaY() / NOTCH / 2), event.getX());
        } else if (pane.plotX(event.getX()) < 0) {
            pane.scrollLanes(-event.getDeltaY());
        } else {
            pan(event.getDeltaX() + event.getDeltaY());
        }
        event.consume();
    }

    private void pan(double pixels) {
        pane.move(view -> view.moveTo(view.fromX() - pixels / pane.unit() / view.zoom()));
    }

    private void zoom(double factor, double paneX) {
        pane.move(view -> view.zoom(factor, Math.max(0, pane.plotX(paneX)) / (view.span() * view.zoom())));
    }

    private void key(KeyEvent event) {
        if (event.isShortcutDown() || event.isAltDown() || event.getTarget() != pane) {
            return;
        }
        switch (event.getCode()) {
            case LEFT -> step(-1);
            case RIGHT -> step(1);
            case UP -> pane.scrollLanes(-LANE_STEP);
            case DOWN -> pane.scrollLanes(LANE_STEP);
            case PAGE_UP -> jump(-1);
            case PAGE_DOWN -> jump(1);
            case HOME -> pane.move(view -> view.moveTo(0));
            case END -> {
                onSelect.accept(null);
                pane.move(view -> view.follow(true));
            }
            case PLUS, ADD, EQUALS -> pane.move(view -> view.zoom(ZOOM_STEP, 0.5));
            case MINUS, SUBTRACT -> pane.move(view -> view.zoom(1 / ZOOM_STEP, 0.5));
            case ENTER -> selectedBox().map(SpaceTimeDiagram.Box::episode).ifPresent(pane::replay);
            default -> {
                return;
            }
        }
        event.consume();
    }

    /** Selects a neighbour of the selected event, or else the last event in view. */
    private void step(int direction) {
        List<SpaceTimeDiagram.Mark> marks = pane.diagram().marks();
        int index = Optional.ofNullable(pane.selected())
                .flatMap(entry -> pane.diagram().mark(entry.number()))
                .map(mark -> marks.indexOf(mark) + direction)
                .orElseGet(() -> (int) marks.stream()
                                .filter(mark -> mark.x() <= pane.viewport().toX())
                                .count()
                        - 1);
        if (index >= 0 && index < marks.size()) {
            onSelect.accept(marks.get(index).entry());
        }
    }

    /** Shows a neighbour of the selected bid or election, or else the last one in view. */
    private void jump(int direction) {
        List<SpaceTimeDiagram.Box> boxes = pane.diagram().boxes();
        int index = selectedBox()
                .map(box -> boxes.indexOf(box) + direction)
                .orElseGet(() -> (int) boxes.stream()
                                .filter(box -> box.fromX() <= pane.viewport().toX())
                                .count()
                        - 1);
        if (index >= 0 && index < boxes.size()) {
            onSelect.accept(boxes.get(index).episode().last());
            pane.move(view -> view.fit(boxes.get(index)));
        }
    }

    private Optional<SpaceTimeDiagram.Box> selectedBox() {
        return Optional.ofNullable(pane.selected()).flatMap(pane.diagram()::box);
    }
}

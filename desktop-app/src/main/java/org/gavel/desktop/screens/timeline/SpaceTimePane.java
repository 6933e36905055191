package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.transform.Scale;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows a diagram on a canvas, with lane headers, scroll bars, and buttons on each election. */
final class SpaceTimePane extends Pane {
    static final double HEADERS_WIDTH = 172;

    private static final double BAR = 9;
    /** The replay button shows its text if the part of its box that is in view is this wide. */
    private static final double BUTTON_TEXT_FROM = 420;

    private static final double BUTTON_FROM = 170;
    /** Graphics cards limit the size of a canvas. */
    private static final double CANVAS_MAX = 4_000;

    private final Viewport viewport = new Viewport();
    private final Palette palette = new Palette(this::requestLayout);
    private final Scale shrink = new Scale();
    private final LaneHeaders headers = new LaneHeaders();
    private final ScrollBar across = new ScrollBar();
    private final ScrollBar down = new ScrollBar();
    private final Label empty = Labels.wrapping("The messages of the next bid or election will appear here.", "subtle");
    private final List<Button> buttons = new ArrayList<>();
    private final double sharpness;
    private final Consumer<Election> onReplay;
    private Canvas canvas = new Canvas();
    private Runnable onMoved = () -> {};
    private Consumer<Election> onChosen = election -> {};
    private Consumer<Story.Id> onStory = story -> {};
    private SpaceTimeDiagram diagram = SpaceTimeDiagram.EMPTY;
    private CanvasScale plot;
    private TimelineEntry selected;
    private Set<Long> lit = Set.of();
    private boolean arranging;
    /** The canvas covers only this band of the pane, in pixels of the layout. */
    private double bandTop;

    private double bandHeight = Double.MAX_VALUE;

    /**
     * Creates an empty pane.
     *
     * @param sharpness the number of pixels drawn per pixel of the layout
     * @param onReplay replays an election; null for a diagram on paper, which has no controls
     */
    SpaceTimePane(double sharpness, Consumer<Election> onReplay) {
        this.sharpness = sharpness;
        this.onReplay = onReplay;
        setId(Ids.Timeline.DIAGRAM);
        getStyleClass().add("space-time");
        setMinSize(0, 0);
        canvas.getTransforms().add(shrink);
        down.setOrientation(Orientation.VERTICAL);
        empty.setAlignment(Pos.CENTER);
        empty.setMouseTransparent(true);
        across.valueProperty().addListener((property, before, x) -> {
            if (!arranging) {
                move(view -> view.moveTo(x.doubleValue()));
            }
        });
        down.valueProperty().addListener((property, before, y) -> requestLayout());
        getChildren().addAll(palette, canvas, headers, empty, across, down);
        getChildren().forEach(child -> child.setManaged(false));
    }

    void show(SpaceTimeDiagram next, ClusterView view, String user) {
        if (next != diagram) {
            diagram = next;
            viewport.show(next);
            setAccessibleText(next.summary());
            requestLayout();
        }
        if (headers.show(next.lanes(), view, user)) {
            requestLayout();
        }
    }

    /** Paints only a band of the scene. At print resolution, a canvas of the whole pane would fill the heap. */
    void paintOnly(double sceneTop, double height) {
        double top = Math.floor(sceneToLocal(0, sceneTop).getY());
        bandTop = Math.max(0, top);
        bandHeight = top < getHeight() && top + height >= 0 ? height + 1 : 0;
        if (bandHeight == 0 && canvas.getHeight() > 0) {
            // A canvas keeps its bitmaps for as long as it exists.
            int place = getChildren().indexOf(canvas);
            canvas = new Canvas();
            canvas.getTransforms().add(shrink);
            canvas.setManaged(false);
            getChildren().set(place, canvas);
        }
        requestLayout();
    }

    /** Marks an entry, or none if it is null, and dims everything outside its past. */
    void select(TimelineEntry entry, Set<Long> past) {
        selected = entry;
        lit = past;
        requestLayout();
    }

    /** Scrolls to an entry. The summary of an election brings the whole election into view. */
    void reveal(TimelineEntry entry) {
        if (entry.election() != null) {
            diagram.box(entry).ifPresent(box -> move(view -> view.fit(box)));
        }
        diagram.place(entry).ifPresent(mark -> {
            move(view -> view.reveal(mark.x()));
            if (plot != null && mark.lane() < plot.rows().count() && !plot.showsLane(mark.lane())) {
                scrollLanes(plot.y(mark.lane()) - (CanvasScale.LANES_TOP + plot.height()) / 2);
            }
        });
    }

    /** Changes the part that is in view. */
    void move(Consumer<Viewport> change) {
        change.accept(viewport);
        requestLayout();
        onMoved.run();
    }

    void onMoved(Runnable listener) {
        onMoved = listener;
    }

    /** Sets what happens when the user asks for another election of the same time. */
    void onChosen(Consumer<Election> listener) {
        onChosen = listener;
    }

    void scrollLanes(double distance) {
        down.setValue(Math.max(0, Math.min(down.getMax(), down.getValue() + distance)));
    }

    @Override
    protected void layoutChildren() {
        double unit = palette.unit();
        double left = Math.round(HEADERS_WIDTH * unit);
        double width = Math.max(1, getWidth() - left) / unit;
        double height = Math.max(1, getHeight()) / unit;
        double lanesHeight = Math.max(1, height - CanvasScale.LANES_TOP - CanvasScale.BOTTOM);
        LaneRows rows = new LaneRows(diagram.lanes(), lanesHeight);
        viewport.resize(width);
        arranging = true;
        adjust(across, viewport.lastFromX(), viewport.span(), viewport.fromX());
        adjust(down, Math.max(0, rows.totalHeight() - lanesHeight), lanesHeight, down.getValue());
        arranging = false;
        plot = new CanvasScale(viewport, rows, down.getValue(), width, height);
        across.resizeRelocate(left, getHeight() - BAR, getWidth() - left - BAR, BAR);
        down.resizeRelocate(getWidth() - BAR, CanvasScale.LANES_TOP * unit, BAR, Math.max(0, lanesHeight * unit));
        headers.resizeRelocate(0, 0, left, getHeight());
        headers.arrange(plot, unit);
        empty.setVisible(diagram.marks().isEmpty() && onReplay != null);
        empty.resizeRelocate(
                left, CanvasScale.BOX_TOP * unit, width * unit, (CanvasScale.LANES_TOP - CanvasScale.BOX_TOP) * unit);
        paint(left, unit, placeButtons(left));
    }

    private void adjust(ScrollBar bar, double max, double inView, double value) {
        bar.setVisible(max > 1 && onReplay != null);
        bar.setMax(max);
        bar.setVisibleAmount(max * inView / (max + inView));
        bar.setUnitIncrement(inView / 10);
        bar.setBlockIncrement(inView);
        bar.setValue(Math.min(max, value));
    }

    private void paint(double left, double unit, List<Rectangle2D> covered) {
        double height = Math.min(bandHeight, plot.height() * unit - bandTop);
        if (height <= 0) {
            return;
        }
        double scale = Math.min(sharpness, Math.max(1, CANVAS_MAX / height));
        shrink.setX(1 / scale);
        shrink.setY(1 / scale);
        canvas.setLayoutX(left);
        canvas.setLayoutY(bandTop);
        canvas.setWidth(plot.width() * unit * scale);
        canvas.setHeight(height * scale);
        GraphicsContext graphics = canvas.getGraphicsContext2D();
        graphics.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
        graphics.save();
        graphics.translate(0, -bandTop * scale);
        graphics.scale(unit * scale, unit * scale);
        SpaceTimeDiagram.Mark mark =
                selected == null ? null : diagram.place(selected).orElse(null);
        new DiagramPainter(graphics, palette, diagram, plot, lit).paint(mark, covered);
        graphics.restore();
    }

    /** Sets what plays a story other than an election. */
    void onStory(Consumer<Story.Id> action) {
        onStory = action;
    }

    /** Plays a group on the ring, if it can be played. */
    void replay(Episode episode) {
        if (episode.story() != null) {
            onStory.accept(episode.story());
        } else if (episode.election() != null && onReplay != null) {
            onReplay.accept(episode.election());
        }
    }

    /** Puts buttons at the right end of each story's heading, and returns the places that the buttons cover. */
    private List<Rectangle2D> placeButtons(double left) {
        List<Rectangle2D> covered = new ArrayList<>();
        for (SpaceTimeDiagram.Box box : diagram.boxes()) {
            double endX = Math.min(plot.width(), plot.x(box.toX()));
            double room = endX - Math.max(0, plot.x(box.fromX()));
            if (onReplay == null || !box.episode().canBeReplayed() || room < BUTTON_FROM) {
                continue;
            }
            Episode episode = box.episode();
            boolean hasWords = room >= BUTTON_TEXT_FROM;
            if (episode.alongside() != null) {
                Button next = button(
                        covered.size(),
                        Feather.LAYERS,
                        hasWords ? "Show the next" : "",
                        "Show the next election of the same time",
                        episode.alongside().sentence());
                next.setOnAction(event -> onChosen.accept(episode.alongside()));
                endX = place(next, endX, left, covered);
            }
            Button replay = button(
                    covered.size(),
                    Feather.ROTATE_CCW,
                    hasWords ? "Replay on the ring" : "",
                    "Replay on the ring",
                    episode.story() == null ? episode.election().sentence() : episode.title());
            replay.setOnAction(event -> replay(episode));
            place(replay, endX, left, covered);
        }
        for (int i = 0; i < buttons.size(); i++) {
            buttons.get(i).setVisible(i < covered.size());
        }
        return covered;
    }

    /** Places a button so that it ends here, unless another one is in the way, and returns where it begins. */
    private double place(Button button, double endX, double left, List<Rectangle2D> covered) {
        button.autosize();
        double width = button.getWidth() / unit();
        Rectangle2D place = new Rectangle2D(endX - width - 5, CanvasScale.BOX_TOP, width, CanvasScale.TITLE_HEIGHT);
        if (covered.stream().noneMatch(place::intersects)) {
            double top = (CanvasScale.BOX_TOP + CanvasScale.TITLE_HEIGHT / 2) * unit() - button.getHeight() / 2;
            button.relocate(Math.round(left + place.getMinX() * unit()), Math.round(top));
            covered.add(place);
        }
        return place.getMinX();
    }

    private Button button(int index, Feather icon, String text, String action, String subject) {
        if (index == buttons.size()) {
            Button added = new Button("", new FontIcon(icon));
            added.getStyleClass().add("replay-election");
            added.setTooltip(new Tooltip());
            added.setManaged(false);
            buttons.add(added);
            getChildren().add(added);
            added.applyCss();
        }
        Button button = buttons.get(index);
        ((FontIcon) button.getGraphic()).setIconCode(icon);
        button.setText(text);
        button.setAccessibleText(action + ": " + subject);
        button.getTooltip().setText(action);
        return button;
    }

    /** Returns the mark nearest to a point of this pane, if one is within reach. */
    Optional<SpaceTimeDiagram.Mark> markAt(double paneX, double paneY) {
        if (plot == null || plot.rows().count() != diagram.lanes().size() || plotX(paneX) < 0) {
            return Optional.empty();
        }
        Function<SpaceTimeDiagram.Mark, Double> distance =
                mark -> Math.hypot(plot.x(mark.x()) - plotX(paneX), plot.y(mark.lane()) - paneY / unit());
        return diagram.marks().stream()
                .filter(mark -> plot.showsLane(mark.lane()) && distance.apply(mark) <= Pen.SYMBOL_RADIUS + 4)
                .min(Comparator.comparing(distance));
    }

    /** Returns the box that covers a horizontal position of this pane. */
    Optional<SpaceTimeDiagram.Box> boxAt(double paneX) {
        double x = viewport.fromX() + plotX(paneX) / viewport.zoom();
        return diagram.boxes().stream()
                .filter(box -> box.fromX() <= x && x <= box.toX())
                .reduce((first, second) -> second);
    }

    /** Converts a position of this pane into one of the plot. */
    double plotX(double paneX) {
        return paneX / unit() - HEADERS_WIDTH;
    }

    double unit() {
        return palette.unit();
    }

    Viewport viewport() {
        return viewport;
    }

    SpaceTimeDiagram diagram() {
        return diagram;
    }

    /** Returns the selected entry, or null. */
    TimelineEntry selected() {
        return selected;
    }

    Set<Long> lit() {
        return lit;
    }
}

package org.gavel.desktop.screens.timeline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.fxml.FXMLLoader;
import javafx.scene.Parent;
import javafx.scene.control.CheckBox;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.KeyNames;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.SegmentedRow;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The Timeline screen: a space-time diagram, and the event log below it. */
public final class TimelineScreen implements Screen {
    /** The height of a line of the log, in font sizes. */
    private static final double LINE_EM = 2.1;
    /** The diagram's share of the height at first. */
    private static final double DIAGRAM_SHARE = 0.74;
    /** This is a height of the screen, in font sizes. */
    private static final double LOG_FROM_EM = 38;
    /** In a narrower screen, measured in font sizes, some buttons show only their icons. */
    private static final double WIDE_EM = 60;
    /** New events are laid out every so many ticks, which is four times a second. */
    private static final int UPDATE_TICKS = 5;

    private final TimelineModel model = new TimelineModel();
    private final Set<String> offeredProtocols = new HashSet<>();
    private Desk desk;
    private SpaceTimePane diagram;
    private EventLog log;
    private ClusterView view = ClusterView.EMPTY;
    /** The view of the last update, which stays while the screen is paused. */
    private ClusterView rolesView = ClusterView.EMPTY;

    private int ticksSinceUpdate;
    private double openDividerPosition = DIAGRAM_SHARE;

    @FXML
    private VBox root;

    @FXML
    private SegmentedRow topics;

    @FXML
    private CheckBox routine;

    @FXML
    private ToggleButton follow;

    @FXML
    private ToggleButton pause;

    @FXML
    private MenuButton export;

    @FXML
    private SplitPane split;

    @FXML
    private VBox card;

    @FXML
    private VBox logPanel;

    @FXML
    private ToggleButton logShown;

    @FXML
    private FontIcon logArrow;

    @FXML
    private Label logHint;

    @FXML
    private Label count;

    @FXML
    private HBox logTools;

    @FXML
    private MenuButton protocols;

    @FXML
    private TextField filter;

    @FXML
    private ListView<TimelineEntry> lines;

    @Override
    public ScreenId id() {
        return ScreenId.TIMELINE;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        FXMLLoader loader = new FXMLLoader(TimelineScreen.class.getResource("timeline.fxml"));
        loader.setController(this);
        try {
            loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the built-in timeline.fxml", e);
        }
        Consumer<Election> replay = election -> desk.past().show(election);
        diagram = new SpaceTimePane(1, replay);
        diagram.onStory(story -> desk.past().show(story));
        diagram.onChosen(election -> select(TimelineEntry.of(election)));
        diagram.onMoved(() -> follow.setSelected(diagram.viewport().isFollowing()));
        DiagramGestures.install(diagram, this::select);
        VBox.setVgrow(diagram, Priority.ALWAYS);
        card.getChildren().addAll(diagram, new DiagramLegend(1));
        log = new EventLog(lines, model.wording(), this::highlight, replay);
        split.setDividerPositions(DIAGRAM_SHARE);
        TimelineFiles.fill(export, desk, model);
        listen();
        root.heightProperty().addListener((property, before, now) -> fitLog(before.doubleValue(), now.doubleValue()));
        return root;
    }

    private void listen() {
        topics.getToggleGroup().selectedToggleProperty().addListener((property, before, chosen) -> {
            if (chosen != null) {
                model.topic(Topic.valueOf((String) chosen.getUserData()));
                show();
            }
        });
        routine.selectedProperty().addListener((property, before, shown) -> {
            model.routine(shown);
            show();
        });
        filter.setPromptText(KeyNames.in("Filter the log (Ctrl+F)"));
        filter.textProperty().addListener((property, before, text) -> {
            model.words(text);
            show();
        });
        logShown.selectedProperty().addListener((property, before, shown) -> showLog(shown));
        desk.past().unwatchedElection().addListener((property, before, election) -> {
            if (election != null) {
                update();
                select(TimelineEntry.of(election));
            }
        });
        root.widthProperty().addListener((property, before, width) -> fitTools());
        desk.letters().addListener((property, before, px) -> fitTools());
        lines.fixedCellSizeProperty().bind(desk.letters().map(px -> Math.rint(px.intValue() * LINE_EM)));
    }

    private void fitTools() {
        boolean isWide = root.getWidth() >= WIDE_EM * desk.letters().get();
        follow.setText(isWide ? "Follow" : "");
        pause.setText(isWide ? "Pause" : "");
        Visibility.show(isWide, logHint);
    }

    @Override
    public void onTick(Tick tick) {
        model.absorb(tick);
        model.know(desk.past().stories().all());
        view = tick.view();
        if (tick.reset()) {
            select(null);
        }
        if (++ticksSinceUpdate >= UPDATE_TICKS && root.getScene() != null) {
            update();
        }
    }

    private void update() {
        if (pause.isSelected()) {
            return;
        }
        ticksSinceUpdate = 0;
        boolean changed = model.update();
        rolesView = view;
        if (changed) {
            show();
        } else {
            showDiagram();
        }
    }

    private void showDiagram() {
        diagram.show(model.diagram(), rolesView, desk.preferences().get().name());
    }

    private void show() {
        showDiagram();
        model.protocols().stream().filter(offeredProtocols::add).forEach(this::offer);
        List<TimelineEntry> shown = model.log();
        boolean follows = diagram.selected() == null && diagram.viewport().isFollowing();
        // The log stays with what the diagram shows, and not with the bookkeeping that comes after an election.
        log.show(
                shown,
                entry -> follows
                        && (entry.election() != null
                                || model.diagram().mark(entry.number()).isPresent()));
        count.setText(String.format(Locale.ROOT, "%,d of %,d events", shown.size(), model.total()));
    }

    private void offer(String protocol) {
        CheckMenuItem item = new CheckMenuItem(protocol);
        item.setMnemonicParsing(false);
        item.setSelected(true);
        item.setOnAction(event -> {
            model.protocol(protocol, item.isSelected());
            show();
        });
        protocols.getItems().add(item);
    }

    /** Selects an entry in the diagram and in the log. Null clears the selection. */
    private void select(TimelineEntry entry) {
        highlight(entry);
        log.select(entry);
    }

    private void highlight(TimelineEntry entry) {
        if (entry != null && entry.election() != null) {
            model.prefer(entry.election());
            showDiagram();
        }
        diagram.select(entry, entry == null || entry.election() != null ? Set.of() : model.past(entry));
        if (entry != null) {
            diagram.reveal(entry);
        }
    }

    /** The log folds away when the window becomes too low to show it beside the lanes of a small ring. */
    private void fitLog(double heightBefore, double height) {
        double lowPx = LOG_FROM_EM * desk.letters().get();
        if (height < lowPx != (heightBefore > 0 && heightBefore < lowPx)) {
            logShown.setSelected(height >= lowPx);
        }
    }

    private void showLog(boolean shown) {
        if (!shown) {
            openDividerPosition = split.getDividerPositions()[0];
        }
        Visibility.show(shown, lines);
        logTools.setVisible(shown);
        logArrow.setIconCode(shown ? Feather.CHEVRON_DOWN : Feather.CHEVRON_RIGHT);
        logPanel.setMaxHeight(shown ? Double.MAX_VALUE : Region.USE_PREF_SIZE);
        split.setDividerPositions(shown ? openDividerPosition : 1);
    }

    @FXML
    private void zoomIn() {
        diagram.move(viewport -> viewport.zoom(DiagramGestures.ZOOM_STEP, 0.5));
    }

    @FXML
    private void zoomOut() {
        diagram.move(viewport -> viewport.zoom(1 / DiagramGestures.ZOOM_STEP, 0.5));
    }

    @FXML
    private void toggleFollow() {
        boolean wanted = follow.isSelected();
        diagram.move(viewport -> viewport.follow(wanted));
        if (wanted) {
            select(null);
            show();
        }
    }

    @FXML
    private void togglePause() {
        update();
    }

    @FXML
    private void copy() {
        log.copy();
    }

    @FXML
    private void openRecording() {
        TimelineFiles.openRecording(desk);
    }

    @Override
    public void shown() {
        update();
        // The split pane adopts its parts only with its first style. The filter is not focused, because it would take
        // the single-key shortcuts as letters.
        root.applyCss();
        diagram.requestFocus();
    }

    @Override
    public void focusFilter() {
        logShown.setSelected(true);
        filter.requestFocus();
    }
}

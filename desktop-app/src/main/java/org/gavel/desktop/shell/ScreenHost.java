package org.gavel.desktop.shell;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.event.UnconfirmedErasures;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.desktop.shell.bars.Bars;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;

/** Holds a set of screens, one of which is in front, and their shared state: the cluster view and the selection. */
abstract class ScreenHost implements Desk {
    private final ReadOnlyObjectWrapper<ClusterView> view = new ReadOnlyObjectWrapper<>(ClusterView.EMPTY);
    private final UserFaults userFaults = new UserFaults();
    private final UnconfirmedErasures unconfirmedErasures = new UnconfirmedErasures();
    private final ObjectProperty<Uid> selectedNode = new SimpleObjectProperty<>(Uid.NOBODY);
    private final ObjectProperty<List<BoardLine>> board = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<String> selectedAuction = new SimpleObjectProperty<>("");
    private final Map<ScreenId, Screen> screens = new EnumMap<>(ScreenId.class);
    private final Map<ScreenId, Parent> roots = new EnumMap<>(ScreenId.class);
    private final StackPane area = new StackPane();
    private final ScreenPreloader preloader = new ScreenPreloader(area);
    private final LoadingCover loading = new LoadingCover(area);
    private Bars bars;
    private Screen inFront;

    ScreenHost() {
        area.setId(Ids.SCREEN_AREA);
    }

    final void add(Screen screen) {
        Parent root = screen.build(this);
        root.setId(Ids.screen(screen.id()));
        screens.put(screen.id(), screen);
        roots.put(screen.id(), root);
    }

    /**
     * Lays out the screens below the bars, which this host keeps up to date, and behind the banners and notifications.
     */
    final BorderPane frame(Bars above, Node toasts) {
        bars = above;
        bars.makeRoomIn(area);
        return new BorderPane(new StackPane(area, loading, bars.banners(), toasts), bars, null, null, null);
    }

    final List<String> sheets() {
        return screens.values().stream().map(Screen::stylesheet).toList();
    }

    final void setView(ClusterView now) {
        view.set(now);
    }

    final void dispatch(Tick tick) {
        if (tick.reset()) {
            userFaults.clear();
        }
        screens.values().forEach(screen -> screen.onTick(tick));
        updateBars();
        if (preloader.isReady()) {
            screens.values().stream()
                    .filter(screen -> screen != inFront && screen.prepare())
                    .findFirst()
                    .ifPresent(screen -> preloader.layOut(roots.get(screen.id())));
        }
    }

    private void updateBars() {
        if (inFront != null) {
            bars.hideSimulation(inFront.controlsSimulation());
            bars.show(inFront.id(), view.get());
            loading.update(inFront.id(), event(), view.get());
        }
    }

    final void closeScreens() {
        screens.values().forEach(Screen::close);
    }

    /** Returns the screen, or null if this host does not have it. */
    final Screen screen(ScreenId id) {
        return screens.get(id);
    }

    /** Returns the current screen, or null if there is none. */
    final Screen inFront() {
        return inFront;
    }

    /** Returns the root of the current screen, or null if there is none. */
    final Node rootInFront() {
        return inFront == null ? null : roots.get(inFront.id());
    }

    final void bringForward(ScreenId id) {
        Screen next = screens.get(id);
        if (next != inFront) {
            if (inFront != null) {
                inFront.hidden();
            }
            inFront = next;
            next.prepare();
            area.getChildren().setAll(roots.get(id));
            next.shown();
            updateBars();
        }
    }

    @Override
    public final ReadOnlyObjectProperty<ClusterView> view() {
        return view.getReadOnlyProperty();
    }

    @Override
    public final UserFaults userFaults() {
        return userFaults;
    }

    @Override
    public final UnconfirmedErasures unconfirmedErasures() {
        return unconfirmedErasures;
    }

    @Override
    public final ObjectProperty<Uid> selectedNode() {
        return selectedNode;
    }

    @Override
    public final ObjectProperty<List<BoardLine>> board() {
        return board;
    }

    @Override
    public final ObjectProperty<String> selectedAuction() {
        return selectedAuction;
    }

    @Override
    public final void export(NotesPart part) {
        new NotesExport(this).save(part);
    }
}

package org.gavel.desktop.shell.bars;

import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.SimulationControls;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;

/**
 * The bars above the screens, which presentation mode hides, and the banners. Those float over the bottom of a screen,
 * so that nothing moves when one appears. An event's banner can stay for hours, so the screen makes room for it.
 */
public final class Bars extends VBox {
    private final Desk desk;
    private final TopBar top;
    private final ReplayBar replay;
    private final SimulationBar simulation;
    private final TaskBar task;
    private final BannerBar banners;
    private final RestedLab rested;
    private final VBox controls;
    private final BooleanProperty inEvent = new SimpleBooleanProperty();
    /** The header of an event's workspace. It is null above a replay. */
    private EventBar eventBar;

    private boolean simulationHidden;

    /**
     * Assembles the bars.
     *
     * @param desk provides the cluster that the bars describe
     */
    public Bars(Desk desk, TopBar top, ReplayBar replay) {
        this.desk = desk;
        this.top = top;
        this.replay = replay;
        rested = new RestedLab(desk);
        banners = new BannerBar(desk, rested);
        simulation = new SimulationBar();
        task = new TaskBar(desk);
        controls = new VBox(top.root(), simulation, replay);
        controls.getStyleClass().add("dials");
        getChildren().addAll(controls, task);
    }

    /** Adds the header that replaces the technical one in an event's workspace. */
    public void addEventBar(EventBar bar) {
        eventBar = bar;
    }

    /** Returns the banners, for a stack pane over the screens. */
    public Node banners() {
        return banners;
    }

    /** Lifts a part that is aligned with the bottom of the screens above the banners. */
    public void keepAboveBanners(Node part) {
        part.translateYProperty()
                .bind(Bindings.when(banners.visibleProperty())
                        .then(banners.heightProperty().negate())
                        .otherwise(0));
    }

    /** Keeps an event's screens clear of the banners, which would cover the checkout's buttons. */
    public void makeRoomIn(Region screens) {
        screens.paddingProperty()
                .bind(Bindings.createObjectBinding(
                        () -> new Insets(0, 0, inEvent.get() && banners.isVisible() ? banners.getHeight() : 0, 0),
                        inEvent,
                        banners.visibleProperty(),
                        banners.heightProperty()));
    }

    /** Leaves the simulation's bar out of the following updates, or brings it back. */
    public void hideSimulation(boolean hidden) {
        simulationHidden = hidden;
    }

    /** Updates the bars. They show the present, but name the manager of the view that the screen has on show. */
    public void show(ScreenId front, ClusterView view) {
        Optional<EventStatus> event = desk.event().filter(any -> !front.isTechnical());
        inEvent.set(event.isPresent());
        Node header = event.isPresent() ? eventBar.root() : top.root();
        if (controls.getChildren().get(0) != header) {
            controls.getChildren().set(0, header);
        }
        if (event.isPresent()) {
            eventBar.show(front, event.get());
            // The Overview has a place of its own for this sentence.
            Optional<String> alarm = event.get().alarm().filter(any -> front != ScreenId.OVERVIEW);
            Optional<String> doubt =
                    view.market().doubt().filter(any -> !event.get().isLoading(view.market()));
            banners.show(Stream.concat(alarm.stream(), doubt.stream())
                    .map(sentence -> new Banner(Banner.Kind.WARNING, sentence, ""))
                    .toList());
        } else {
            top.show(front, view);
            // The Cluster screen has a slot for news. In full screen, only the banner can restore the power.
            boolean hasSlot = front == ScreenId.CLUSTER && !view.nodes().isEmpty();
            banners.show(Stream.concat(
                            Stream.concat(view.banners().stream(), labDoubt(front, view).stream())
                                    .filter(banner -> !hasSlot
                                            || banner.kind() == Banner.Kind.POWER_OFF
                                                    && !Visibility.isVisible(controls)),
                            rested.banner().stream())
                    .filter(banner -> front != ScreenId.LEARN)
                    .toList());
        }
        simulation.show(desk.feed());
        replay.show(desk.feed());
        task.show(
                desk.feed().simulation().flatMap(SimulationControls::exercise).filter(any -> front != ScreenId.LEARN));
        // A lesson runs a cluster of its own, which these bars neither describe nor control.
        Visibility.show(front != ScreenId.LEARN && !simulationHidden, simulation);
        if (front == ScreenId.LEARN) {
            Visibility.show(false, replay);
        }
    }

    /** A lab has elections all the time, so its sales and bills carry the warning only once the quorum is lost. */
    private static Optional<Banner> labDoubt(ScreenId front, ClusterView view) {
        boolean isLost = view.banners().stream().anyMatch(banner -> banner.kind() == Banner.Kind.NO_QUORUM);
        return view.market()
                .doubt()
                .filter(any -> isLost && !front.isTechnical())
                .map(sentence -> new Banner(Banner.Kind.WARNING, sentence, ""));
    }
}

package org.gavel.desktop.shell.bars;

import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ScreenId;

/**
 * The bars above the screens, which presentation mode hides, and the banners. Those float over the bottom of a screen,
 * so that nothing moves when one appears.
 */
public final class Bars extends VBox {
    private final Desk desk;
    private final TopBar top;
    private final ReplayBar replay;
    private final SimulationBar simulation;
    private final BannerBar banners;

    /**
     * Assembles the bars.
     *
     * @param desk provides the cluster that the bars describe
     */
    public Bars(Desk desk, TopBar top, ReplayBar replay) {
        this.desk = desk;
        this.top = top;
        this.replay = replay;
        banners = new BannerBar(desk);
        simulation = new SimulationBar(desk);
        VBox controls = new VBox(top.root(), simulation, replay);
        controls.getStyleClass().add("dials");
        getChildren().add(controls);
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

    /** Updates the bars. They show the present even while a screen plays an election in slow motion. */
    public void show(ScreenId front, ClusterView view) {
        top.show(front, view);
        banners.show(view.banners());
        simulation.show(desk.feed(), view);
        replay.show(desk.feed());
    }
}

package org.gavel.desktop.shell.bars;

import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ScreenId;

/** The bars above the screens. Presentation mode hides all of them except the important banners. */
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
        getChildren().addAll(controls, banners);
    }

    /**
     * Updates the bars.
     *
     * @param presented the cluster as the screen in front draws it
     */
    public void show(ScreenId front, ClusterView presented) {
        top.show(front, presented);
        banners.show(presented.banners());
        simulation.show(desk.feed(), desk.view().get());
        replay.show(desk.feed());
    }
}

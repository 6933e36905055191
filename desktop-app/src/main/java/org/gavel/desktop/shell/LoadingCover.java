package org.gavel.desktop.shell;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ScreenId;

/**
 * Takes the place of an event's screens until the event has answered, because empty lists look like lost data. The
 * Overview stays in sight, since it says what the event is waiting for.
 */
final class LoadingCover extends StackPane {
    private final Label placeholder = Labels.of("", "headline", "subtle");
    private final Node screens;

    LoadingCover(Node screens) {
        getChildren().add(placeholder);
        this.screens = screens;
        setId("event-loading");
        setVisible(false);
    }

    void update(ScreenId front, Optional<EventStatus> event, ClusterView view) {
        boolean covers = (front == ScreenId.AUCTIONS || front == ScreenId.GUESTS || front == ScreenId.CHECKOUT)
                && event.filter(status -> status.isLoading(view.market())).isPresent();
        event.ifPresent(status -> placeholder.setText(status.placeholder()));
        setVisible(covers);
        screens.setOpacity(covers ? 0 : 1); // An invisible screen would lose the keyboard focus.
    }
}

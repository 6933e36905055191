package org.gavel.desktop.screens.election;

import java.util.List;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.election.ElectionsView;
import org.gavel.desktop.model.election.Exchange;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.story.Story;
import org.gavel.protocol.identity.Uid;

/** Turns a step of a story into the view that the ring draws. */
final class StoryProjection {
    private StoryProjection() {}

    /** An entry is committed and delivered between two statuses, so a picture that has it runs ahead of these steps. */
    private static boolean isBeforeDelivery(StepCursor<Story> position) {
        return position.step().stage() == Stage.COMMIT || position.step().stage() == Stage.MULTICAST;
    }

    /** @param motion how much of the step's motion is done, from 0 to 1 */
    static ClusterView at(StepCursor<Story> position, double motion) {
        Story story = position.script();
        Story.Frame frame = story.frames().get(position.index());
        ClusterView view = frame.picture();
        List<Uid> seats = story.frames().get(story.frames().size() - 1).picture().nodes().stream()
                .map(NodeView::uid)
                .toList();
        ElectionScene scene = new ElectionScene(
                story.kind().title(),
                story.auctionId(),
                position.step().cast().notes(),
                Uid.NOBODY,
                true,
                Set.of(),
                new Exchange(
                        story.clients(),
                        frame.outsiders(),
                        frame.transfers(),
                        isBeforeDelivery(position) ? story.id().entry() : 0,
                        motion));
        return view.with(
                        Projection.seated(view, seats),
                        new ElectionsView(view.elections().all(), List.of(), scene))
                .with(Projection.tokens(position.step(), motion));
    }
}

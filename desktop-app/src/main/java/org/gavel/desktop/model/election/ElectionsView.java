package org.gavel.desktop.model.election;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.protocol.identity.Uid;

/**
 * The elections that the app knows of.
 *
 * @param all the finished elections, oldest first
 * @param scripts the steps of the latest elections that the app has watched, running ones included, oldest first
 * @param scene what the ring says about the step that is on show
 */
public record ElectionsView(List<Election> all, List<ElectionScript> scripts, ElectionScene scene) {
    public static final ElectionsView NONE = new ElectionsView(List.of(), List.of(), ElectionScene.NONE);

    public ElectionsView {
        all = List.copyOf(all);
        scripts = List.copyOf(scripts);
    }

    /** Returns the election that finished last. */
    public Optional<Election> latest() {
        return last(election -> true);
    }

    /**
     * Returns the last election that involved the node, or else the last election of a manager, which concerns every
     * node.
     */
    public Optional<Election> lastOf(Uid node) {
        return last(election -> election.concerns(node))
                .or(() -> last(election -> election.account().isOfRing()));
    }

    /** Returns the summary of this script's election, which follows a moment after its last event. */
    public Optional<Election> of(ElectionScript script) {
        return all.stream()
                .filter(election -> election.isOf(script))
                .min(Comparator.comparingLong(election -> Math.abs(election.atMs() - script.endedMs())));
    }

    /** Returns the name that a node had in its last election. */
    public Optional<String> nameOf(Uid node) {
        return last(election -> election.names().containsKey(node))
                .map(election -> election.names().get(node));
    }

    private Optional<Election> last(Predicate<Election> wanted) {
        return all.stream().filter(wanted).reduce((first, second) -> second);
    }
}

package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.protocol.identity.Uid;

/**
 * The finished elections.
 *
 * @param all the elections, oldest first
 * @param onRing the election whose summary is shown beside the ring, after its animation; null before the first
 */
public record ElectionsView(List<Election> all, Election onRing, ElectionScene scene) {
    public static final ElectionsView NONE = new ElectionsView(List.of(), null, ElectionScene.NONE);

    public ElectionsView {
        all = List.copyOf(all);
    }

    /**
     * Returns the last election that involved the node, or else the last election of a manager, which concerns every
     * node.
     */
    public Optional<Election> lastOf(Uid node) {
        return last(election -> election.concerns(node))
                .or(() -> last(election -> election.account().isOfRing()));
    }

    private Optional<Election> last(Predicate<Election> wanted) {
        return all.stream().filter(wanted).reduce((first, second) -> second);
    }
}

package org.gavel.desktop.model.story;

import java.util.Optional;
import org.gavel.protocol.trace.TraceEvent;

/** Tells the stories of one kind. */
interface Teller {
    /** Returns whether this event makes a story. The story is then told from the events around it. */
    boolean isAnchor(TraceEvent event);

    /** Returns for how long after the anchor further events may belong to its story. */
    long openMs();

    /** Returns nothing while the events that make up the story's core are missing. */
    Optional<Story> tell(Draft draft);
}

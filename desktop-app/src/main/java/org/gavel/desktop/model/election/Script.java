package org.gavel.desktop.model.election;

import java.util.List;

/** What the player needs to know of an election or of any other story. */
public interface Script {
    /** Returns at least one step. */
    List<Step> steps();

    /** Returns false while the last step is still to come. */
    boolean isFinished();
}

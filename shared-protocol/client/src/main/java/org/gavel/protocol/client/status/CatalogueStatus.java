package org.gavel.protocol.client.status;

import java.util.List;

/**
 * The state of a cluster's external catalogue, as the answering node sees it.
 *
 * @param location names the database without any password; null if the node does not know it
 * @param problem a sentence that says why the catalogue cannot be used at the moment, or null if it can
 * @param waitingResults how many results wait in the ring's log to be written to the database
 * @param invalidRows a sentence for each of the rows that were most recently skipped as invalid
 * @param invalidRowCount how many rows are skipped in all
 * @param downSinceMs since when the manager has not reached the database, in ms since 1970; 0 if it reaches it
 * @param conflict a sentence about the latest result that the database refused because it had another one, or null
 */
public record CatalogueStatus(
        String location,
        String problem,
        int waitingResults,
        List<String> invalidRows,
        long invalidRowCount,
        long downSinceMs,
        String conflict) {
    /** Treats a missing list as empty. */
    public CatalogueStatus {
        invalidRows = invalidRows == null ? List.of() : List.copyOf(invalidRows);
    }

    /** Returns the same status with this problem. */
    public CatalogueStatus withProblem(String sentence) {
        return new CatalogueStatus(
                location, sentence, waitingResults, invalidRows, invalidRowCount, downSinceMs, conflict);
    }

    public boolean isAvailable() {
        return problem == null;
    }
}

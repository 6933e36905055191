package org.gavel.protocol.client;

import java.util.List;

/**
 * The state of a cluster's external catalogue, as the answering node sees it.
 *
 * @param location names the database without any password; null if the node does not know it
 * @param problem a sentence that says why the catalogue cannot be used at the moment, or null if it can
 * @param waitingResults how many results wait in the ring's log to be written to the database
 * @param invalidRows a sentence for each of the rows that were most recently skipped as invalid
 */
public record CatalogueStatus(String location, String problem, int waitingResults, List<String> invalidRows) {
    /** Treats a missing list as empty. */
    public CatalogueStatus {
        invalidRows = invalidRows == null ? List.of() : List.copyOf(invalidRows);
    }

    public boolean isAvailable() {
        return problem == null;
    }
}

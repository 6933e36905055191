package org.gavel.protocol.client;

import java.util.List;

/**
 * What an import did, in the order of its items.
 *
 * @param added the IDs of the new items
 * @param existing the IDs that the catalogue already had; those items were left unchanged
 */
public record ImportResult(List<String> added, List<String> existing) {
    /** Copies the lists. */
    public ImportResult {
        added = List.copyOf(added);
        existing = List.copyOf(existing);
    }
}

package org.gavel.desktop.model.event;

import java.util.List;
import java.util.Optional;
import org.gavel.node.event.Comparison;

/**
 * What is known about the bids and payments that only this computer has.
 *
 * @param result nothing until a comparison has been made
 * @param failure why the last attempt failed, or an empty string
 */
public record ComparisonState(Optional<Comparison> result, String failure) {
    public static final ComparisonState UNKNOWN = new ComparisonState(Optional.empty(), "");

    /** Returns a sentence for each bid or payment that the event is known to lack. */
    public List<String> missing() {
        return result.map(Comparison::missing).orElse(List.of());
    }

    /** Returns the lines to show. */
    public List<String> lines() {
        return result.map(Comparison::lines).orElse(List.of(failure.isEmpty() ? Comparison.UNKNOWN : failure));
    }
}

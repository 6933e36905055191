package org.gavel.node.cli.faults;

import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.text.Durations;
import picocli.CommandLine.Option;

/** The option that says when a fault ends by itself. */
final class FaultDuration {
    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "1m",
            converter = DurationConverter.OfFault.class,
            preprocessor = DurationConverter.OfFault.class,
            description = "how long the fault lasts unless 'heal' ends it; 1h at most (default: ${DEFAULT-VALUE})")
    long ms;

    @Override
    public String toString() {
        return "for " + Durations.brief(ms);
    }
}

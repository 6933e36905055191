package org.gavel.node.cli.command;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.client.OperationsApi;
import org.gavel.protocol.client.status.MachineRisk;

/** Tells a seller what the loss of one machine would stop, in the words of {@code status}. */
public final class MachineWarning {
    /** The auction has already started, so a late or failed answer only means that no warning is printed. */
    private static final long WAIT_MS = 500;

    private MachineWarning() {}

    /** Prints the warning on standard error, if there is one. */
    public static void print(OperationsApi house, Lines lines) {
        ClientCommand.await(house.status()
                        .thenApply(status -> MachineRisk.sentences(status.machineRisks()))
                        .exceptionally(failure -> List.of())
                        .completeOnTimeout(List.of(), WAIT_MS, TimeUnit.MILLISECONDS))
                .forEach(lines::err);
    }
}

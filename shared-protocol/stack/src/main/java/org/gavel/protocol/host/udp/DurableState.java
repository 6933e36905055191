package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.util.concurrent.Executor;
import org.gavel.protocol.host.Store;

/**
 * The persistent state from which a host's process resumes.
 *
 * @param source opens the store that an earlier process left
 * @param firstNumber is higher than all numbers that an earlier process used; see
 *     {@link org.gavel.protocol.host.Host#firstNumber}
 */
public record DurableState(Source source, long firstNumber) {
    /** Opens a store. */
    @FunctionalInterface
    public interface Source {
        /**
         * Opens the store.
         *
         * @param hostThread runs the callbacks of completed writes
         */
        Store open(Executor hostThread) throws IOException;
    }
}

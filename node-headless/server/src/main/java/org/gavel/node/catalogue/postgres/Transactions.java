package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import org.gavel.node.catalogue.store.StoreException;

/** Supplies the transaction in which a call to the store runs. */
interface Transactions {
    /** The statements of one call. */
    interface Work<T> {
        T run(Transaction sql) throws SQLException, StoreException;
    }

    <T> T transact(Work<T> work) throws StoreException;

    /** Closes the connections that are not in use. */
    default void closeIdle() {}
}

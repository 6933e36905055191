package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.gavel.node.catalogue.store.StoreException;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of invalid rows up to date. Regular scans run in the background, because the scan of a large table on
 * a busy server would otherwise look like an outage.
 */
final class RowScanner {
    private static final long PAUSE_NS_MIN = TimeUnit.SECONDS.toNanos(2);
    /** The pause is this many times as long as the scan, so that scans of a large table stay a small load. */
    private static final int PAUSE_FACTOR = 20;

    private final Transactions transactions;
    private SkippedRows latest = new SkippedRows();
    private long latestStartNs = System.nanoTime();
    private long dueNs = latestStartNs;
    private boolean scanning;

    RowScanner(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Returns what the latest scan found, which is nothing before the first one. */
    synchronized SkippedRows latest() {
        return latest;
    }

    /** Scans on the calling thread. */
    SkippedRows scan(Transaction sql) throws SQLException {
        long startNs = System.nanoTime();
        SkippedRows skipped = SkippedRows.scan(sql, ItemTable.read(sql));
        keep(skipped, startNs);
        return skipped;
    }

    private synchronized void keep(SkippedRows skipped, long startNs) {
        if (startNs - latestStartNs >= 0) {
            latest = skipped;
            latestStartNs = startNs;
        }
    }

    synchronized void startIfDue() {
        if (!scanning && System.nanoTime() - dueNs >= 0) {
            scanning = true;
            Thread thread = new Thread(this::scanInBackground, "catalogue-scan");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void scanInBackground() {
        long startNs = System.nanoTime();
        try {
            transactions.transact(this::scan);
        } catch (StoreException e) {
            LoggerFactory.getLogger(RowScanner.class).info("the scan for invalid rows failed: {}", e.getMessage());
        } finally {
            pause(Math.max(PAUSE_NS_MIN, PAUSE_FACTOR * (System.nanoTime() - startNs)));
        }
    }

    private synchronized void pause(long ns) {
        scanning = false;
        dueNs = System.nanoTime() + ns;
    }
}

/**
 * Keeps the item catalogue in PostgreSQL. Every call blocks, so nodes make them on worker threads. This is the only
 * package that knows JDBC, and the driver is loaded only when the first connection is opened.
 */
package org.gavel.node.catalogue.postgres;

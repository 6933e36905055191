/**
 * Internal: requests that are answered by the manager or by single nodes, such as the status, the ledger and faults.
 * They are repeated under the same ID until their deadline.
 */
package org.gavel.protocol.client.requests;

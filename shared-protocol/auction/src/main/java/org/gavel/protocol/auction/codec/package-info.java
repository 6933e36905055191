/**
 * Writes and reads the JSON and the numbers of log entries without reflection, because every bid passes through here.
 */
package org.gavel.protocol.auction.codec;

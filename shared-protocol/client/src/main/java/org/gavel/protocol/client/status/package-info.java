/** The parts of a cluster's status: its catalogue, the state of its groups, and the risks of losing a machine. */
package org.gavel.protocol.client.status;

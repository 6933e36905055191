/** The ledger, clerks, paddles, guests, pictures and profile of the ring's state. */
package org.gavel.node.server.state.event;

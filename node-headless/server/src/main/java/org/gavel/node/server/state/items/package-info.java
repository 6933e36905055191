/** The items of the ring's state. An item is claimed by at most one auction, and is sold at most once. */
package org.gavel.node.server.state.items;

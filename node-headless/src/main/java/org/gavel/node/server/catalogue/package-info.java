/** The catalogue of items as the manager uses it: built into the ring's log, or kept in an external store. */
package org.gavel.node.server.catalogue;

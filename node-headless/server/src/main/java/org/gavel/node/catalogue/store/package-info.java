/** The contract of a database that holds items outside the ring's log, and of the executor that calls it. */
package org.gavel.node.catalogue.store;

/** The commands that read the event's ledger or add to it: results, corrections, guests, checkout and printing. */
package org.gavel.node.cli.ledger;

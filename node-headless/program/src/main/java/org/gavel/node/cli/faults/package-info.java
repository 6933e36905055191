/** The commands that cause faults of whole machines and of the network, and that end faults. */
package org.gavel.node.cli.faults;

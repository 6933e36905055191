/** The subcommands of {@code event}. */
package org.gavel.node.cli.event;

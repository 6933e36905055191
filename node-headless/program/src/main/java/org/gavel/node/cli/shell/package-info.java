/** Contains the shell of the {@code client} command, which runs many commands over one connection. */
package org.gavel.node.cli.shell;

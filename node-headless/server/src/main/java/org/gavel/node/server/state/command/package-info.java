/** What the parts of the ring's state share: commands, their outcomes, and the answers that clients were given. */
package org.gavel.node.server.state.command;

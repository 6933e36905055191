/** Contains what all commands share: their context, the connection to the cluster and questions to the user. */
package org.gavel.node.cli.command;

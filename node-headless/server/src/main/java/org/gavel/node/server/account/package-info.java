/** Tells what this node knows about the members of a group, and names the missing ones for people. */
package org.gavel.node.server.account;

package org.gavel.node.cli.command;

/**
 * Marks a command that acts as a bidder, under a name and ID stored on this machine. Other commands need no identity.
 */
public abstract class BidderCommand extends ClientCommand {}

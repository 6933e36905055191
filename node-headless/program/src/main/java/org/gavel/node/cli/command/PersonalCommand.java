package org.gavel.node.cli.command;

/**
 * Marks a command that does more for a known bidder, such as showing the bidder's own maximum. It uses the ID that is
 * stored for {@code --as}, but stores none and also works without one.
 */
public abstract class PersonalCommand extends ClientCommand {}

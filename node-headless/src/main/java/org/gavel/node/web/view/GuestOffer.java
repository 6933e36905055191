package org.gavel.node.web.view;

import org.gavel.protocol.auction.BidKind;

/**
 * What a guest offers for a lot.
 *
 * @param count how many to buy of a lot with a fixed price, each for this amount; otherwise 1
 */
public record GuestOffer(BidKind kind, long cents, int count) {}

package org.gavel.node.web.view;

import org.gavel.protocol.auction.BidKind;

/**
 * What a guest offers for a lot.
 *
 * @param count how many to buy of a lot with a fixed price, each for this amount; otherwise 1
 * @param onlyRepeat true to ask what became of an earlier request, without ever placing the offer
 * @param currency the currency in which the amount was given, or an empty string
 */
public record GuestOffer(BidKind kind, long cents, int count, boolean onlyRepeat, String currency) {}

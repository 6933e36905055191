package org.gavel.desktop.screens.learn.lesson;

/**
 * A lesson's auction as its auctioneer last had it. A lesson stops between two messages, when the manager's list of
 * auctions may still have an older price.
 */
public record LessonAuction(String auctionId, String title, long priceCents, long bids) {}

/**
 * The rules of an auction. Purpose: decide, at its place in the total order, what every command does; the same on every replica.
 * <p>Source: rules.md, and protocol.md section 9 (commands, time); replicated by section 7.
 * <p>Messages: none of its own; {@link org.gavel.protocol.auction.AuctionCommand} is the body of a log entry,
 * {@link org.gavel.protocol.auction.Outcome} the answer, {@link org.gavel.protocol.auction.state.AuctionSnapshot} what a newcomer starts from.
 * <p>A sale of many lots is an auction whose item has {@link org.gavel.protocol.auction.SaleTerms}: {@code Sale} joins its parts, {@link org.gavel.protocol.auction.SaleWord} is what
 * clerks and bidders say to it.
 * <p>{@link org.gavel.protocol.auction.PriceRules} decides what a bid, a maximum or a buy-now does to the price of a lot or item.
 * <p>The rules explain an outcome with a {@link org.gavel.protocol.auction.ReasonCode} and its arguments, never with a sentence.
 * <p>States: {@link org.gavel.protocol.auction.AuctionPhase}; of a lot {@link org.gavel.protocol.auction.LotPhase}.
 * <p>Invariants: the price rises strictly with each command that places a bid; no outcome names a standing maximum; a rejected or void command changes nothing and moves no end; no accept at or after the
 * end; one close; the winner is the highest accepted bid, if it reaches the reserve; no command, whatever its bytes, throws.
 * <p>Limits: {@link org.gavel.protocol.money.Money#AMOUNT_CENTS_MAX}, {@link org.gavel.protocol.auction.Bidders#PARTICIPANTS_MAX},
 * {@link org.gavel.protocol.auction.AuctionTerms#DURATION_MS_MAX}, {@link org.gavel.protocol.auction.AuctionCommand#NOTE_CHARS_MAX},
 * {@link org.gavel.protocol.auction.SaleWord#LOTS_MAX} and {@code LOTS_BYTES_MAX}.
 * <p>Tested in {@code MoneyTest}, {@code AuctionStateTest}, {@code AuctionPropertyTest}, {@code OutcomeTest}, {@code SaleTest}, {@code MaximumBidsTest}, {@code BuyNowTest}.
 */
package org.gavel.protocol.auction;

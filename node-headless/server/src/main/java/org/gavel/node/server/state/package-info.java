/**
 * The auction house's two deterministic state machines. {@code AuctionMachine} adapts an auction's rules, and
 * {@code RingState} composes the parts in the packages below. Of those, {@code event} uses {@code directory}, which
 * uses {@code items}.
 *
 * <p>A repeated request gets its first answer from whichever manager, and no entry throws, whatever its bytes. See
 * protocol.md, section 8. Tested in {@code RingStateTest}, {@code RingPropertyTest} and {@code AuctionMachineTest}.
 */
package org.gavel.node.server.state;

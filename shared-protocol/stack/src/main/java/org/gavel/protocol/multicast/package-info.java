/**
 * The two multicasts of protocol.md section 3. They follow Coulouris, Dollimore, Kindberg and Blair, chapter 15.
 *
 * <p>{@link org.gavel.protocol.multicast.FifoMulticast} carries failure notices among the members of the ring. Each
 * origin's messages are delivered in order and once. If one correct member of a message's view delivers it, all do.
 *
 * <p>{@link org.gavel.protocol.multicast.TotalOrderMulticast} and {@link org.gavel.protocol.multicast.OrderedReceiver}
 * carry a group's entries to its participants. The group's leader is the sequencer, and the committed log is the
 * buffer. Every participant delivers the same sequence without a gap, and each entry's checksum follows from the one
 * before. A participant that was up to date and stops keeping up is disconnected at once. One that is catching up is
 * served as its window allows. The limits are 10,000 participants, and 1,180 bytes of entries in a message.
 */
package org.gavel.protocol.multicast;

/**
 * Encrypts and authenticates a secured cluster's traffic, so that nobody without the passphrase can read or change
 * anything. A host puts an ingress filter ({@link org.gavel.protocol.seal.Door}) between its network and its protocols,
 * which are unaware of it.
 *
 * <p>The package uses AES-GCM (NIST SP 800-38D), PBKDF2 (RFC 8018) and an anti-replay window (RFC 6479). The manual's
 * security page describes what it does and does not protect.
 *
 * <p>Every datagram is encrypted whole ({@code EncryptedFormat}). Two filters also exchange a {@code Handshake}, and a
 * sender without the key receives a 20-byte notice that the cluster is secured.
 *
 * <p>A peer's session ({@code PeerSession}) is unverified at first, and its datagrams are buffered until it answers a
 * challenge. The challenge is a number that nobody could know in advance, and the response carries the peer's clock
 * reading. Two peers can therefore tell the age of a datagram without synchronised clocks. A peer whose clock seems to
 * have stopped is challenged again.
 *
 * <p>Three invariants hold. A key belongs to one session, whose sequence numbers only increase, so no nonce is reused.
 * A datagram is accepted at most once, and within six seconds of its encryption. A rejected datagram affects only
 * counters and handshakes.
 *
 * <p>{@code KnownPeers.KNOWN_MAX}, {@code KnownPeers.STRANGERS_MAX} and {@code PeerSession.HELD_MAX} bound the memory
 * use. A sender's datagrams may be reordered by up to 4,032 sequence numbers. Encryption adds 56 bytes to each
 * datagram.
 *
 * <p>The tests are {@code SecuredFilterTest}, {@code ReplayWindowTest}, {@code PhraseTest}, {@code SecuredHostsTest}
 * (on real sockets) and the simulation campaign {@code seal}.
 */
package org.gavel.protocol.seal;

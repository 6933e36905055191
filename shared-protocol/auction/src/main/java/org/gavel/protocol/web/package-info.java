/**
 * The web directory: the guests who bid from phones, the addresses of the web nodes and the IDs of pictures. The ring's
 * state holds it, and clients read it as an immutable {@link org.gavel.protocol.web.WebDirectory}, which they keep up
 * to date with {@link org.gavel.protocol.web.DirectoryPage}s that contain only what has changed.
 *
 * <p>Any client can check a guest in with the SHA-256 hash of a token, and a known hash returns its guest. A paddle's
 * short code lets any client add a token, and {@code erase-names} revokes all. A web node asks the manager before it
 * refuses a token. A name in the ledger replaces the one given at check-in. Short codes and contact details are in no
 * page.
 *
 * <p>Clerks or the seller set picture IDs. Only a client with a node's key can list its web address, which lasts until
 * that incarnation leaves the view or restarts without {@code --web}.
 *
 * <p>If a client keeps showing a later generation than that of an event's working manager, that generation is lost, and
 * the client gets the whole directory.
 */
package org.gavel.protocol.web;

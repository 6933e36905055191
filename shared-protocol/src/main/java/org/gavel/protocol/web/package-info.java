/**
 * The web directory: the guests who bid from phones, the addresses of the web nodes and the IDs of pictures. The ring's
 * state holds it, and clients read it as an immutable {@link org.gavel.protocol.web.WebDirectory}, which they keep up
 * to date with {@link org.gavel.protocol.web.DirectoryPage}s that contain only what has changed.
 */
package org.gavel.protocol.web;

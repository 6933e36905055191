/**
 * Keeps and serves the pictures that the ring names. {@code WebPictures} has the routes, {@code PictureStore} the
 * files, and {@code PictureSync} fetches missing pictures from the other web nodes and removes unused ones. Content is
 * checked against its ID and is never decoded.
 */
package org.gavel.node.web.pictures;

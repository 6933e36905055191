/**
 * Prepares pictures of lots for phones, on the organiser's machine. {@code PictureFolder} matches files to lots,
 * {@code PictureScaler} turns a file into a {@code Picture}, and {@code PicturePublisher} records its ID in the ring
 * and uploads it to the web nodes. The ID is a hash of the content, so an upload needs no credential, and nodes never
 * decode a picture.
 */
package org.gavel.node.pictures;

/**
 * Keeps what identifies a user. {@link org.gavel.node.credentials.IdentityFile} stores one ID for each bidder name,
 * {@link org.gavel.node.credentials.PersonalKeyFile} stores the key for secured clusters, and
 * {@link org.gavel.node.credentials.Passphrases} reads their passphrases.
 */
package org.gavel.node.credentials;

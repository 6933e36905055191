/**
 * Finds, locks, checks and opens a node's data folder. {@code FolderCheck} says whether a folder is trusted. A node
 * refuses a copied or restored one until the user confirms it, and never votes with doubtful data, because a node that
 * has forgotten its promises, or shares them with another node, can lose committed bids.
 */
package org.gavel.node.runtime.storage;

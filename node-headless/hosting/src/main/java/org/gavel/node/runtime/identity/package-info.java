/** Manages a node's unique ID (UID) and incarnation. See {@link org.gavel.node.runtime.identity.NodeIdentity}. */
package org.gavel.node.runtime.identity;

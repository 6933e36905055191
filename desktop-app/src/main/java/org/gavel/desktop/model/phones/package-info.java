/** Follows whether phones can reach the cluster, and at which address. */
package org.gavel.desktop.model.phones;

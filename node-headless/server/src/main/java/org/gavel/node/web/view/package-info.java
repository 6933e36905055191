/**
 * The web node's live model of sales, guests and bills, without any HTTP. It follows the cluster as one client and
 * publishes immutable views that hold no secret. {@link org.gavel.node.web.view.WebModel} is the entry point.
 */
package org.gavel.node.web.view;

/** Plans how a list of late lots and corrections, or an edit of one lot, is merged into an existing sale. */
package org.gavel.node.lists.merge;

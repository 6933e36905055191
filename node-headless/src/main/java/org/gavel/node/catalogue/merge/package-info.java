/** Plans how a list of late lots and corrections is merged into an existing sale. */
package org.gavel.node.catalogue.merge;

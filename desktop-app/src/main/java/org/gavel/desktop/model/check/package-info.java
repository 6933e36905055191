/** Checks that an auction has kept its promises: the replicas agree, and no accepted bid is lost. */
package org.gavel.desktop.model.check;

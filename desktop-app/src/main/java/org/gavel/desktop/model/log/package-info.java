/** The entries of a replicated log, as the app draws them. */
package org.gavel.desktop.model.log;

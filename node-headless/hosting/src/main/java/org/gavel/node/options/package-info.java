/** Reads options and settings files for both programs, and explains mistakes in them. */
package org.gavel.node.options;

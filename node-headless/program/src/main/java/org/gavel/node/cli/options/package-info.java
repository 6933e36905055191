/** Declares the options that several commands share, and parses their values. */
package org.gavel.node.cli.options;

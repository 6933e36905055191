/** The commands that change the catalogue of a running cluster. */
package org.gavel.node.cli.item;

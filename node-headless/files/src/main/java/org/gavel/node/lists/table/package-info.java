/** Holds the sheets, rows and cells that the readers of text files and workbooks produce. */
package org.gavel.node.lists.table;

/** Reads workbooks as a spreadsheet program shows them, in bounded time and memory. */
package org.gavel.node.lists.workbook;

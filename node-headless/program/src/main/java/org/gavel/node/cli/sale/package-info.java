/** Contains the commands for a sale of many lots, from the list of lots to the bills. */
package org.gavel.node.cli.sale;

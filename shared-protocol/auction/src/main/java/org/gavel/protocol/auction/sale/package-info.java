/**
 * The rules of a sale of many lots. {@code Sale} hands each command to one of its parts, such as {@code SaleClock},
 * {@code SaleRostrum} or {@code SaleBidding}.
 */
package org.gavel.protocol.auction.sale;

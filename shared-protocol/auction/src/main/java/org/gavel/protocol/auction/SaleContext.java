package org.gavel.protocol.auction;

import java.util.Map;

/**
 * What a bid or a correction needs to know about its sale, as it is now.
 *
 * @param bills see {@code Amendments.bills}
 */
public record SaleContext(SaleTerms terms, Bidders bidders, Map<Integer, Integer> bills, RuleSet rules) {}

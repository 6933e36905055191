package org.gavel.node.cli.options;

import java.math.BigDecimal;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.text.Digits;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the buyer's premium, given as a percentage, into thousandths. */
public final class PremiumConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String typed) {
        try {
            int permille = new BigDecimal(Digits.field(typed)
                            .replace(',', '.')
                            .replace("%", "")
                            .strip())
                    .movePointRight(1)
                    .intValueExact();
            if (permille >= 0 && permille <= SaleTerms.PREMIUM_PERMILLE_MAX) {
                return permille;
            }
        } catch (NumberFormatException | ArithmeticException e) {
            throw new TypeConversionException(
                    "--premium must be a percentage, such as 10 or 12.5, not '" + typed + "'");
        }
        throw new TypeConversionException("--premium must be 0 to 100 per cent, not " + typed);
    }
}

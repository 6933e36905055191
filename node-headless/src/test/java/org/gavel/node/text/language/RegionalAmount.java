package org.gavel.node.text.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.gavel.protocol.money.AmountFormat;
import org.gavel.protocol.money.Money;

/** Is one sample of the tests that write amounts and read them back. */
public record RegionalAmount(String tag, String currency, long cents, boolean billed) {
    private static final long SEED = 87;
    private static final int SAMPLES_PER_CURRENCY = 12;
    private static final String REGIONS = "en-US en-GB en-CA en-AU de-DE de-AT de-CH de-LU fr-FR fr-BE fr-CA fr-CH "
            + "es-ES es-MX es-AR es-CL es-US it-IT it-CH nl-NL nl-BE tr-TR tr-CY en-DE en-ES en-CH en-IN en-ZA pl ar-EG";
    private static final List<String> CURRENCIES =
            List.of("€", "$", "R$", "₺", "¥", "CHF", "JPY", "CLP", "TL", "Fr.", "zł", "Tokens", "");

    /** Returns amounts of every size for each shipped language and for several regions. */
    public static List<RegionalAmount> samples() {
        SplittableRandom random = new SplittableRandom(SEED);
        List<RegionalAmount> samples = new ArrayList<>();
        for (String tag : Stream.concat(Languages.codes().stream(), Stream.of(REGIONS.split(" ")))
                .toList()) {
            for (String currency : CURRENCIES) {
                for (long cents : List.of(0L, 1_250_00L, Money.AMOUNT_CENTS_MAX - 1)) {
                    samples.add(new RegionalAmount(tag, currency, cents, false));
                }
                for (int i = 0; i < SAMPLES_PER_CURRENCY; i++) {
                    long cents = random.nextLong(1L << random.nextInt(1, 40)) * (random.nextBoolean() ? 1 : 100);
                    samples.add(new RegionalAmount(tag, currency, cents, random.nextBoolean()));
                }
            }
        }
        return samples;
    }

    public String written() {
        return billed ? format().billed(cents, currency) : format().display(cents, currency);
    }

    public long read(String text) {
        return format().parse(text, currency);
    }

    private AmountFormat format() {
        return new AmountFormat(Locale.forLanguageTag(tag));
    }
}

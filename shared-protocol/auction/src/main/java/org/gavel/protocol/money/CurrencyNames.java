package org.gavel.protocol.money;

import java.text.Normalizer;
import java.util.Collections;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Knows how each currency is spelt: by its ISO 4217 code, its symbols and its names. The JDK has many of these, but
 * loading them from its locales takes longer than a node may stop responding.
 */
final class CurrencyNames {
    /**
     * Each line gives codes, and names that may mean any of them. The names after a bar are also ordinary words or
     * single letters, so they count only where their currency is expected. A name of several words is written without
     * its spaces. The symbols are those of the Unicode CLDR.
     */
    private static final String TABLE =
            """
            AUD BBD BMD BND BSD BZD CAD FJD GYD HKD JMD KYD LRD NAD NZD PAB SBD SGD SRD TTD TWD USD XCD: \
            $ dollar dollars dollaro dollari dólar dólares
            ARS CLP COP CUP DOP MXN PHP UYU: peso pesos
            ARS BRL CLP COP CUP CVE DOP MOP MXN NIO TOP UYU WST: $
            EGP FKP GBP GIP LBP SDG SHP SSP SYP: £ pound pounds | pfund pond livre livres libra libras
            GBP: poundssterling livressterling sterling sterlina sterline sterlin
            BIF CDF CHF DJF GNF KMF RWF XAF XOF XPF: fr franc francs franken franchi | frank franco francos frang f
            DKK ISK NOK SEK: kr krona kronor krone kroner krónur kronen | crown crowns
            INR LKR MUR NPR PKR SCR: rs rupee rupees
            BHD DZD IQD JOD KWD LYD RSD TND: dinar dinars
            AED MAD: dirham dirhams dh dhs
            IRR OMR QAR SAR YER: rial rials riyal riyals ریال
            KES SOS TZS UGX: shilling shillings
            BYN RUB: ruble rubles rouble roubles руб
            MDL RON: lei leu
            EUR: € euro euros
            TRY: ₺ tl lira liras lire lirası lirasi türklirası türklirasi turkishlira
            JPY: ¥ 円 yen
            CNY: ¥ cn¥ 元 yuan rmb
            KRW: ₩ 원 | won
            USD: us$ $us u$s usdollar usdollars
            PAB USD: b/
            CAD: ca$ $ca can$ c$
            AUD: a$ au$
            NZD: nz$
            HKD: hk$
            SGD: s$
            TWD: nt$
            MXN: mx$ mex$
            DOP: rd$
            XCD: ec$
            NIO: c$
            MOP: mop$
            TOP: t$
            WST: ws$
            BRL: r$ reais | real
            CHF: sfr swissfrancs schweizerfranken francssuisses franchisvizzeri
            DKK: dkr
            NOK: nkr
            SEK: skr
            PLN: zł złoty złote złotych zlotys zloty
            CZK: kč koruna koruny korun
            HUF: ft forint
            BGN: лв lev leva
            UAH: ₴ грн hryvnia
            RUB: ₽
            RSD: din дин
            MKD: den ден
            BAM: km км
            ALL: lekë lek
            ILS: ₪ nis shekel shekels
            INR: ₹
            LKR: රු
            NPR: नेरू
            BDT: ৳ taka
            THB: ฿ baht
            VND: ₫ đ | dong đồng
            PHP: ₱ piso
            IDR: rp rupiah
            MYR: rm ringgit
            KHR: ៛
            LAK: ₭ | kip
            MNT: ₮
            KZT: ₸ tenge
            KGS TJS: сом
            UZS: soʻm сўм
            AFN: ؋
            AMD: ֏ | dram
            AZN: ₼ manat
            GEL: ₾ | lari
            NGN: ₦ naira
            GHS: ₵ gh₵ cedi cedis
            ZAR: | r rand
            BWP: | p pula
            MMK MWK PGK ZMW: | k kwacha kina kyat
            ALL HNL MDL: | l
            GTQ: | q quetzal
            KES: ksh
            TZS: tsh
            UGX: ush
            BYN ETB: br
            ETB: ብር birr
            ERN: nfk
            MGA: ar ariary
            MWK: mk
            MZN: mtn
            AOA: kz
            STN: db
            SCR SAR: sr
            BIF: fbu
            CDF: fc
            KMF: cf fc
            DJF: fdj
            GNF: fg
            RWF: rf frw
            XAF XOF: fcfa cfa 𞤬𞤧𞤬𞤢 𞤧𞤬𞤢
            XPF: fcfp cfpf
            VUV: vt vatu
            BTN: nu
            AWG: afl
            BOB VES: bs
            VES: bss
            PEN: s/ | sol soles
            PYG: ₲ gs guaraní guaraníes
            CRC: ₡ | colón colones
            TND: dt د.ت
            DZD: da د.ج
            MAD: د.م
            LYD: د.ل
            JOD: jd د.أ
            KWD: kd د.ك
            BHD: bd د.ب
            IQD: د.ع
            AED: د.إ
            SAR: ر.س
            OMR: ر.ع
            QAR: ر.ق
            YER: ر.ي
            EGP: ج.م
            SDG: ج.س
            LBP: ل.ل
            SYP: ls ل.س
            MRU: um أ.م
            """;

    private static final Pattern IGNORED = Pattern.compile("[\\p{M}\\p{Cf}\\p{Z}\\s.]");
    private static final Map<String, Set<String>> CODES = new HashMap<>();
    private static final Set<String> ORDINARY_WORDS = new HashSet<>();

    static {
        TABLE.lines().map(line -> line.split(": ")).forEach(line -> {
            boolean ordinary = false;
            for (String name : line[1].split(" ")) {
                ordinary |= name.equals("|");
                if (!name.equals("|")) {
                    add(fold(name), List.of(line[0].split(" ")));
                    if (ordinary) {
                        ORDINARY_WORDS.add(fold(name));
                    }
                }
            }
        });
        Currency.getAvailableCurrencies()
                .forEach(one -> add(one.getCurrencyCode().toLowerCase(Locale.ROOT), List.of(one.getCurrencyCode())));
    }

    private CurrencyNames() {}

    private static void add(String name, List<String> codes) {
        CODES.computeIfAbsent(name, first -> new HashSet<>()).addAll(codes);
    }

    /**
     * Returns the form in which names are compared: decomposed, in lower case, and without accents, spaces or points.
     */
    static String fold(String name) {
        return IGNORED.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT))
                .replaceAll("");
    }

    /** Returns the ISO codes that a name may mean, or none for a word such as "Tokens". */
    static Set<String> codesOf(String name) {
        return Collections.unmodifiableSet(CODES.getOrDefault(fold(name), Set.of()));
    }

    /** Returns true if the name stands for money even where no currency is expected. */
    static boolean isRecognised(String name) {
        return CODES.containsKey(fold(name)) && !ORDINARY_WORDS.contains(fold(name));
    }

    /** Returns every name of these currencies, folded and sorted. */
    static Set<String> namesOf(Set<String> codes) {
        return CODES.entrySet().stream()
                .filter(name -> !Collections.disjoint(name.getValue(), codes))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

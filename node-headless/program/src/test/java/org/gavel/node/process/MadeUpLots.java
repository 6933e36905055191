package org.gavel.node.process;

import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.protocol.auction.SaleLot;

/**
 * Makes up lots whose texts are as hard to compress as English prose. Their words are invented, and as unevenly
 * frequent as those of a language. Texts from a template would make the first load look far smaller than it is.
 */
final class MadeUpLots {
    private static final int VOCABULARY = 6_000;
    private static final String CONSONANTS = "ttnnsshrrdllcmwfgpb";
    private static final String VOWELS = "eeeaaooiiu";

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<String> words =
            IntStream.range(0, VOCABULARY).mapToObj(this::word).toList();

    private MadeUpLots() {}

    /** Titles have about 30 characters. Every fifth lot has a reserve, and every tenth a buy-now price. */
    static List<SaleLot> lots(int count, int meanDescriptionChars) {
        MadeUpLots maker = new MadeUpLots();
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> maker.lot(number, meanDescriptionChars))
                .toList();
    }

    private SaleLot lot(int number, int meanDescriptionChars) {
        long startCents = random.nextInt(1, 40) * 5_00L;
        return aLot(Integer.toString(number), text(30))
                .description(text(meanDescriptionChars) + ".")
                .start(startCents)
                .reserve(number % 5 == 3 ? 2 * startCents : 0)
                .seller(Stream.of(0, 1)
                        .map(part -> words.get(VOCABULARY - 1 - 2 * (number * 7 % 150) - part))
                        .map(MadeUpLots::capitalised)
                        .reduce((first, last) -> first + " " + last)
                        .orElseThrow())
                .buyNow(number % 10 == 0 ? 5 * startCents : 0)
                .build();
    }

    private String text(int meanChars) {
        int chars = random.nextInt(meanChars / 2, meanChars * 3 / 2) - 2;
        StringBuilder text = new StringBuilder();
        while (text.length() < chars) {
            // By Zipf's law, a word's frequency is inversely proportional to its rank.
            text.append(words.get((int) Math.pow(VOCABULARY, random.nextDouble()) - 1));
            text.append(random.nextInt(12) == 0 ? ", " : " ");
        }
        return capitalised(text.toString().replaceAll(",? $", ""));
    }

    /** Frequent words are short. */
    private String word(int rank) {
        int letters = 2 + (int) (Math.log(rank + 1) * 0.5) + random.nextInt(3);
        StringBuilder word = new StringBuilder();
        for (int i = random.nextInt(2); word.length() < letters; i++) {
            String choice = i % 2 == 0 ? CONSONANTS : VOWELS;
            word.append(choice.charAt(random.nextInt(choice.length())));
        }
        return word.toString();
    }

    private static String capitalised(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}

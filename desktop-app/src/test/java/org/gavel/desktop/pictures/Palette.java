package org.gavel.desktop.pictures;

import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.util.HashMap;
import java.util.Map;

/** The colours of a GIF. Flat areas keep their exact colour, and the edges of text and shapes share the rest. */
final class Palette {
    /** The index of pixels that keep the previous frame's colour. */
    static final int TRANSPARENT = 0;

    private static final int SIZE = 256;

    private final int[] colours = new int[SIZE];
    private final Map<Integer, Byte> indexes = new HashMap<>();
    private int count = TRANSPARENT + 1;

    /**
     * Adds, one at a time, the colour whose pixels are represented worst so far.
     *
     * @param pixels how many pixels have each RGB colour
     */
    Palette(Map<Integer, Integer> pixels) {
        int[] all =
                pixels.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
        long[] weights = new long[all.length];
        long[] distances = new long[all.length];
        for (int i = 0; i < all.length; i++) {
            weights[i] = pixels.get(all[i]);
            distances[i] = Integer.MAX_VALUE;
        }
        while (count < SIZE && count <= all.length) {
            int worst = 0;
            for (int i = 0; i < all.length; i++) {
                worst = weights[i] * distances[i] > weights[worst] * distances[worst] ? i : worst;
            }
            colours[count++] = all[worst];
            for (int i = 0; i < all.length; i++) {
                distances[i] = Math.min(distances[i], distance(all[i], all[worst]));
            }
        }
    }

    IndexColorModel model() {
        return new IndexColorModel(8, SIZE, colours, 0, false, TRANSPARENT, DataBuffer.TYPE_BYTE);
    }

    /** Returns the index of the nearest colour. */
    byte indexOf(int rgb) {
        return indexes.computeIfAbsent(rgb, wanted -> {
            int best = TRANSPARENT + 1;
            for (int i = best; i < count; i++) {
                best = distance(wanted, colours[i]) < distance(wanted, colours[best]) ? i : best;
            }
            return (byte) best;
        });
    }

    private static int distance(int one, int other) {
        int sum = 0;
        for (int shift = 0; shift <= 16; shift += 8) {
            int difference = (one >> shift & 0xFF) - (other >> shift & 0xFF);
            sum += difference * difference;
        }
        return sum;
    }
}

package org.gavel.protocol.wire;

import java.util.HashMap;
import java.util.Map;

/** The constants of each {@link Worded} enum by their words, so that finding one allocates nothing. */
final class WordTable extends ClassValue<Map<String, Object>> {
    static final WordTable ALL = new WordTable();

    @Override
    protected Map<String, Object> computeValue(Class<?> type) {
        Map<String, Object> constants = new HashMap<>();
        for (Object constant : type.getEnumConstants()) {
            constants.put(((Worded) constant).word(), constant);
        }
        return constants;
    }
}

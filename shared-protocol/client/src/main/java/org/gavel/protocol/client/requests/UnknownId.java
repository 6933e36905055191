package org.gavel.protocol.client.requests;

import java.util.function.UnaryOperator;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;

/** Refuses an ID that the cluster does not know, in the words that a {@link StoredRefusal} has for it. */
public enum UnknownId {
    AUCTION(RefusalCode.NO_SUCH_AUCTION, StoredRefusal::unknownAuction),
    ITEM(RefusalCode.NO_SUCH_ITEM, StoredRefusal::unknownItem);

    private final RefusalCode code;
    private final UnaryOperator<String> words;

    UnknownId(RefusalCode code, UnaryOperator<String> words) {
        this.code = code;
        this.words = words;
    }

    /** Returns the sentence without a remedy. */
    public String sentence(String id) {
        return words.apply(id);
    }

    /** Returns the refusal without a remedy. */
    public RefusedException refusal(String id) {
        return new RefusedException(code, sentence(id));
    }

    /** Returns the refusal, followed by what the user can do. */
    public RefusedException refusal(String id, String remedy) {
        return new RefusedException(code, sentence(id) + "; " + remedy);
    }
}

package org.gavel.protocol.client.requests;

import java.util.Arrays;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;

/** Owns the sentence and the code that refuse an ID which the cluster does not know. */
public enum UnknownId {
    AUCTION(RefusalCode.NO_SUCH_AUCTION, "there is no auction '"),
    ITEM(RefusalCode.NO_SUCH_ITEM, "there is no item '");

    private final RefusalCode code;
    /** The ring's state and the catalogue's database store these words, so they are a format. */
    private final String opening;

    UnknownId(RefusalCode code, String opening) {
        this.code = code;
        this.opening = opening;
    }

    /** Returns the sentence without a remedy. */
    public String sentence(String id) {
        return opening + id + "'";
    }

    /** Returns the refusal without a remedy. */
    public RefusedException refusal(String id) {
        return new RefusedException(code, sentence(id));
    }

    /** Returns the refusal, followed by what the user can do. */
    public RefusedException refusal(String id, String remedy) {
        return new RefusedException(code, sentence(id) + "; " + remedy);
    }

    /**
     * Returns the code of a refusal that the ring's state or the catalogue's database has stored. Their formats keep
     * these refusals as sentences without a code.
     */
    public static RefusalCode codeOfStored(String reason) {
        return Arrays.stream(values())
                .filter(unknown -> reason.startsWith(unknown.opening))
                .map(unknown -> unknown.code)
                .findFirst()
                .orElse(RefusalCode.OTHER);
    }
}

package org.gavel.node.server.catalogue;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.requests.StoredRefusal;

/** Says in a sentence for the user why a call to the {@link Catalogue} failed. */
public final class CatalogueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Null if the catalogue gave no answer. */
    private final RefusalCode code;

    private CatalogueException(String message, RefusalCode code) {
        super(message);
        this.code = code;
    }

    /** The catalogue rejected the call, and nothing has changed. */
    public static CatalogueException refused(String reason) {
        return new CatalogueException(reason, RefusalCode.OTHER);
    }

    /** The catalogue rejected a change, and has stored this text as its answer. */
    static CatalogueException stored(String text) {
        StoredRefusal refusal = StoredRefusal.read(text);
        return new CatalogueException(refusal.sentence(), refusal.code());
    }

    /** The catalogue gave no answer, so a change may or may not have taken effect. */
    public static CatalogueException unavailable(String reason) {
        return new CatalogueException(reason, null);
    }

    /** Unwraps the failure of a future. An unexpected failure counts as no answer. */
    public static CatalogueException of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof CatalogueException known ? known : unavailable("the catalogue failed: " + cause);
    }

    public boolean isRefusal() {
        return code != null;
    }

    /** Returns the code of a refusal, or nothing if the catalogue gave no answer. */
    public Optional<RefusalCode> code() {
        return Optional.ofNullable(code);
    }
}

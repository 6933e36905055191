package org.gavel.node.server.catalogue;

import java.util.concurrent.CompletionException;

/** Says in a sentence for the user why a call to the {@link Catalogue} failed. */
public final class CatalogueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean refusal;

    private CatalogueException(String message, boolean refusal) {
        super(message);
        this.refusal = refusal;
    }

    /** The catalogue rejected the call, and nothing has changed. */
    public static CatalogueException refused(String reason) {
        return new CatalogueException(reason, true);
    }

    /** The catalogue gave no answer, so a change may or may not have taken effect. */
    public static CatalogueException unavailable(String reason) {
        return new CatalogueException(reason, false);
    }

    /** Unwraps the failure of a future. An unexpected failure counts as no answer. */
    public static CatalogueException of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof CatalogueException known ? known : unavailable("the catalogue failed: " + cause);
    }

    public boolean isRefusal() {
        return refusal;
    }
}

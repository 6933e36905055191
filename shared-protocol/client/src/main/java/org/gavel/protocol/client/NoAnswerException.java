package org.gavel.protocol.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The cluster was heard, but the answer did not come in time: the command may or may not have taken effect. */
public final class NoAnswerException extends ClientException {
    private static final long serialVersionUID = 1;

    /** Null unless the client keeps sending the command. */
    private final transient CompletableFuture<BidResult> lateAnswer;

    public NoAnswerException(String sentence) {
        this(sentence, null);
    }

    /** Creates the failure of a command that the client keeps sending. */
    public NoAnswerException(String sentence, CompletableFuture<BidResult> lateAnswer) {
        super(sentence);
        this.lateAnswer = lateAnswer;
    }

    /**
     * Returns the answer that is still to come, if the client keeps sending this bid or command of a sale. It completes on the client's thread, and fails
     * when the client gives up.
     */
    public Optional<CompletableFuture<BidResult>> lateAnswer() {
        return Optional.ofNullable(lateAnswer);
    }

    @Override
    public int exitCode() {
        return 5;
    }
}

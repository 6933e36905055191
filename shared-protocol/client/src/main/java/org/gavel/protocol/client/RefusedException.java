package org.gavel.protocol.client;

/** The house, or this library's own bound, said no; the message is the reason. Nothing was changed. */
public final class RefusedException extends ClientException {
    private static final long serialVersionUID = 1;

    private final RefusalCode code;

    public RefusedException(String reason) {
        this(RefusalCode.OTHER, reason);
    }

    public RefusedException(RefusalCode code, String reason) {
        super(reason);
        this.code = code;
    }

    public RefusalCode code() {
        return code;
    }

    @Override
    public int exitCode() {
        return code == RefusalCode.WRONG_CURRENCY ? 2 : 4;
    }
}

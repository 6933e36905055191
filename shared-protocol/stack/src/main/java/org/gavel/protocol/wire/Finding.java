package org.gavel.protocol.wire;

/**
 * What a failure detector holds against a peer.
 *
 * @param cause null only in an older recording that names none
 * @param crashed whether it rests on more than silence
 * @param exited whether the process is known to have exited
 */
public record Finding(FailureCause cause, boolean crashed, boolean exited) {
    /** Returns true if messages may say that the process has ended. An operator may also forget a running node. */
    public boolean showsCrash() {
        return exited || crashed && cause != FailureCause.FORGOTTEN;
    }
}

package org.gavel.node.client;

/** Explains why a secured cluster does not admit a node or a client. */
public final class AdmissionRefusal {
    private AdmissionRefusal() {}

    /** Returns the message, with its remedy. */
    public static String message(String cluster, boolean hasPassphrase) {
        return hasPassphrase
                ? "cluster '" + cluster
                        + "' is secured with a different passphrase; ask the person who set it up, or choose another --cluster"
                : "cluster '" + cluster
                        + "' is secured; give its passphrase with --passphrase-file FILE, or choose another --cluster";
    }
}

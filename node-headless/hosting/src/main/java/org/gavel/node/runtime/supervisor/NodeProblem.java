package org.gavel.node.runtime.supervisor;

import java.io.IOException;
import java.net.SocketException;
import org.gavel.node.runtime.storage.DataFolderException;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.host.disk.StoreReplacedException;
import org.gavel.protocol.host.udp.PortUnavailableException;
import org.gavel.protocol.wire.Worded;

/** What keeps a node from working, as a code for the program that has started it. */
public enum NodeProblem implements Worded {
    NONE,
    /** The data folder may be a copy, or was replaced while the node was running. */
    COPIED_FOLDER,
    /** A later version of Gavel has written the data folder. */
    NEWER_DATA,
    /** The data folder cannot be read or written. */
    DISK,
    /** A port cannot be opened. */
    PORT,
    /** The cluster does not admit the node. */
    REFUSED,
    /** Another running node has the same ID, because one of the two data folders is a copy. */
    TWIN,
    /** The node runs, but the system lets nothing out to the network. */
    CANNOT_SEND,
    /** The node has exited for any other reason. */
    UNKNOWN;

    /** Classifies a failure by its innermost cause that has a code. */
    public static NodeProblem of(Throwable failure) {
        if (failure instanceof NodeDataDirectory.RefusedException refused) {
            return switch (refused.reason()) {
                case COPY -> COPIED_FOLDER;
                case NEWER_FORMAT -> NEWER_DATA;
                case FOREIGN_FILES -> DISK;
                case NO_PASSPHRASE -> REFUSED;
            };
        } else if (failure instanceof StoreReplacedException) {
            return COPIED_FOLDER;
        } else if (failure instanceof NewerFormatException) {
            return NEWER_DATA;
        } else if (failure instanceof PortUnavailableException || failure instanceof SocketException) {
            return PORT;
        }
        NodeProblem inner = failure.getCause() == null ? UNKNOWN : of(failure.getCause());
        boolean isOfFiles = failure instanceof DataFolderException || failure instanceof IOException;
        return inner == UNKNOWN && isOfFiles ? DISK : inner;
    }
}

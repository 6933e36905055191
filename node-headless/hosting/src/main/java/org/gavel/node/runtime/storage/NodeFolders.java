package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.Computer;

/** Chooses the default data folders of a user's nodes: one folder per node, named after the node and its cluster. */
public record NodeFolders(Path folder) {
    private static final int FOLDERS_MAX = 1_000;

    public static NodeFolders ofPerson(Map<String, String> environment, Computer.Platform platform, String home) {
        return new NodeFolders(
                IdentityFile.directory(environment, platform, home, "LOCALAPPDATA", "XDG_STATE_HOME", ".local/state"));
    }

    /**
     * Returns the folders under the account's home if only they hold this entry, and otherwise these. A node keeps what
     * it stored there even if HOME names another place.
     */
    public NodeFolders orAccounts(NodeFolders accounts, String entry) {
        boolean onlyThere = accounts.folder.isAbsolute()
                && Files.exists(accounts.folder.resolve(entry))
                && !Files.exists(folder.resolve(entry));
        return onlyThere ? accounts : this;
    }

    /** Returns this machine's ID, as {@link FolderLocation#machine} finds it for a user with this home folder. */
    public static String machine(Map<String, String> environment, Computer.Platform platform, String home) {
        NodeFolders accounts = ofPerson(environment, platform, SystemText.accountHome());
        return FolderLocation.machine(ofPerson(environment, platform, home)
                .orAccounts(accounts, FolderLocation.MACHINE_FILE)
                .folder());
    }

    /** Returns the name of the first folder that a node tries. The node's name may be null. */
    public static String firstName(String cluster, String name) {
        return part(name == null ? "node" : name) + "@" + part(cluster);
    }

    /**
     * Opens the first folder that this node can use. It skips a folder that is locked, has another node ID, or belongs
     * to another machine that shares this home folder. A start with {@code --moved} takes another machine's folder only
     * if this machine has no free one of its own.
     *
     * @param name the node's name, or null if none was given
     * @param firstNumber the number of the first folder to try, from 1
     * @param start describes the start in the folder with a given number
     * @param onNotice receives a message if a skipped folder may hold this node's data
     * @throws NodeDataDirectory.RefusedException if this node's folder is a copy; the next folder is not tried
     */
    public NodeDataDirectory open(
            String cluster,
            String name,
            int firstNumber,
            IntFunction<NodeDataDirectory.Start> start,
            Consumer<String> onNotice) {
        if (!folder.isAbsolute()) {
            throw new DataFolderException(
                    "this user has no home folder to store data in; " + DataFolderException.REMEDY);
        }
        try {
            FolderPrivacy.create(folder); // This also covers the folders of nodes that are not started again.
        } catch (IOException e) {
            throw new DataFolderException(
                    "the folder " + SystemText.name(folder) + " cannot be used (" + FileTrouble.reason(e) + "); "
                            + DataFolderException.REMEDY,
                    e);
        }
        String first = firstName(cluster, name);
        DataFolderException taken = null;
        for (int number : order(first, firstNumber, start.apply(firstNumber))) {
            try {
                NodeDataDirectory opened = NodeDataDirectory.open(numbered(first, number), start.apply(number));
                if (taken != null) {
                    onNotice.accept(
                            "this node uses " + SystemText.name(opened.path()) + ", because " + taken.getMessage());
                }
                // Versions that wrote format 1 moved on to the next folder after a change of owner or mode.
                Path next = numbered(first, number + 1);
                if (opened.wasUpgraded() && Files.exists(next)) {
                    onNotice.accept("this node uses " + SystemText.name(opened.path()) + "; if it last ran on "
                            + SystemText.name(next) + ", stop it and name that folder with --data");
                }
                return opened;
            } catch (NodeDataDirectory.TakenException e) {
                taken = taken == null ? e : taken;
            }
        }
        throw taken;
    }

    private int[] order(String first, int firstNumber, NodeDataDirectory.Start start) {
        IntStream own = IntStream.rangeClosed(firstNumber, start.moved() ? FOLDERS_MAX : 0)
                .filter(number -> !start.machine().isEmpty()
                        && start.machine().equals(NodeDataDirectory.lastMachine(numbered(first, number))));
        return IntStream.concat(own, IntStream.rangeClosed(firstNumber, FOLDERS_MAX))
                .distinct()
                .toArray();
    }

    private Path numbered(String first, int number) {
        return folder.resolve(number == 1 ? first : first + "." + number);
    }

    /** Normalizes a name and encodes it for any file system. The result contains neither separator, '@' nor '.'. */
    private static String part(String name) {
        return URLEncoder.encode(Names.storedKey(name), StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace(".", "%2E");
    }
}

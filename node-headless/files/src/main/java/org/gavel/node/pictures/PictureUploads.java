package org.gavel.node.pictures;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.files.FileTrouble;
import org.gavel.protocol.client.NoAnswerException;

/** Sends pictures to every web node that lacks them, so that any of the nodes may die right afterwards. */
final class PictureUploads {
    /** A node may be busy, or close the connection because it has just fetched the picture from another node. */
    private static final int ATTEMPTS = 3;

    private final PictureClient client = new PictureClient();
    private final List<String> servers;
    private final List<String> problems = new ArrayList<>();
    private int count;

    PictureUploads(List<String> servers) {
        this.servers = new ArrayList<>(servers);
    }

    /**
     * Uploads a picture that the ring names. A node that fails gets no further pictures.
     *
     * @throws NoAnswerException if no node is left
     */
    void send(StoredPicture picture) {
        for (String server : List.copyOf(servers)) {
            try {
                sendWithRetries(server, picture);
            } catch (IOException e) {
                servers.remove(server);
                String failure = "the upload to " + server + " failed (" + FileTrouble.reason(e) + "); ";
                if (servers.isEmpty()) {
                    throw new NoAnswerException(failure + "check that node, then give the pictures again");
                }
                problems.add(failure + "that node fetches the pictures from the others when it can");
            }
        }
    }

    private void sendWithRetries(String server, StoredPicture picture) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (!client.has(server, picture.id())) {
                    client.upload(server, picture);
                    count++;
                }
                return;
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    int count() {
        return count;
    }

    List<String> problems() {
        return problems;
    }
}

package org.gavel.node.event;

import java.util.List;
import org.gavel.node.catalogue.pictures.PictureClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;

/** Gives the photos to another computer. They are in no log, and the others may not have fetched them yet. */
final class PhotoHandover {
    private PhotoHandover() {}

    /** Returns true if a computer without these nodes has every photo. The page must still be running here. */
    static boolean run(WebDirectory directory, List<Uid> ownNodes) throws InterruptedException {
        if (directory.pictureIds().isEmpty()) {
            return true;
        }
        List<String> others = directory.addresses().stream()
                .filter(address -> !ownNodes.contains(address.node()))
                .map(WebAddress::url)
                .toList();
        List<String> targets = Waiting.on(WebAddresses.living(others, WebAddresses.TIMEOUT_MS));
        PictureClient client = new PictureClient();
        return directory.pictureIds().stream().allMatch(id -> client.handOver(id, directory.urls(), targets));
    }
}

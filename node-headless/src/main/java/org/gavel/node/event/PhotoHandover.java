package org.gavel.node.event;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gavel.node.catalogue.pictures.PictureClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;

/** Gives the photos to another computer. They are in no log, and the others may not have fetched them yet. */
final class PhotoHandover {
    private PhotoHandover() {}

    /** Returns true if this computer may stop its page, because it will delete no photo that the others lack. */
    static boolean run(WebDirectory directory, Uid computer, List<Uid> ownNodes) throws InterruptedException {
        boolean keepsCopies = directory
                .event()
                .computer(computer)
                .map(Computer::departure)
                .equals(Optional.of(Departure.KEEP_COPIES));
        return directory.pictureIds().isEmpty() || upload(directory, ownNodes) || keepsCopies;
    }

    private static boolean upload(WebDirectory directory, List<Uid> ownNodes) throws InterruptedException {
        Map<Boolean, List<String>> urls = directory.addresses().stream()
                .collect(Collectors.partitioningBy(
                        address -> ownNodes.contains(address.node()),
                        Collectors.mapping(WebAddress::url, Collectors.toList())));
        String own = urls.get(true).stream().findFirst().orElse("");
        List<String> targets = Waiting.on(WebAddresses.living(urls.get(false), WebAddresses.TIMEOUT_MS));
        PictureClient client = new PictureClient();
        return directory.pictureIds().stream().allMatch(id -> client.handOver(id, own, targets));
    }
}

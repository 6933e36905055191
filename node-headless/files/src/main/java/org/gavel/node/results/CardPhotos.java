package org.gavel.node.results;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.PictureSize;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.web.WebDirectory;

/** Downloads the small photos that lot cards embed, so that their page needs no other file. Calls block. */
final class CardPhotos {
    /** The page is built in memory, also in the app with its small heap. This is enough for about 400 photos. */
    private static final int BYTES_MAX = 6_000_000;

    private final WebDirectory directory;
    private List<String> servers;
    private int bytes;
    private int missing;

    CardPhotos(WebDirectory directory) {
        this.directory = directory;
    }

    /** Returns a lot's photo as a data URL. */
    Optional<String> of(SaleInfo sale, LotInfo lot) {
        String id = directory.pictures(sale.saleId()).get(lot.lot());
        if (id == null) {
            return Optional.empty();
        }
        Optional<byte[]> jpeg = bytes < BYTES_MAX ? download(id) : Optional.empty();
        jpeg.ifPresentOrElse(found -> bytes += found.length, () -> missing++);
        return jpeg.map(found -> "data:image/jpeg;base64," + Base64.getEncoder().encodeToString(found));
    }

    private Optional<byte[]> download(String id) {
        if (servers == null) {
            servers = new ArrayList<>(WebAddresses.living(directory).join());
        }
        for (String server : List.copyOf(servers)) {
            try {
                Optional<byte[]> jpeg = PictureClient.get(server, id, PictureSize.SMALL);
                if (jpeg.isPresent()) {
                    return jpeg;
                }
            } catch (IOException e) {
                servers.remove(server); // Every further photo would wait for the same timeout.
            }
        }
        return Optional.empty();
    }

    /** Says why photos are missing, if any are. */
    Optional<String> note() {
        String cause = bytes < BYTES_MAX
                ? "no computer has delivered them; check that the page for phones shows them, and save the cards again"
                : "one file holds only 6 MB of them; save one sale at a time with 'gavel-node cards SALE --lots FILE'";
        return missing == 0
                ? Optional.empty()
                : Optional.of("photos are missing from " + missing + " of the cards, because " + cause);
    }
}

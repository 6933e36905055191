package org.gavel.node.client.event;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;

/**
 * Says how far the photos have been copied.
 *
 * @param copied how many are on at least two connected computers
 * @param total how many there are, without those that are known to be on no connected computer
 */
public record PhotoCopies(int copied, int total) {
    public static final PhotoCopies NONE = new PhotoCopies(0, 0);

    private static final int COPIES_MIN = 2;

    /** Counts the photos in the answers of the {@link PageServers}. */
    static PhotoCopies count(WebDirectory directory, List<Computer> connected, Map<String, Set<String>> answers) {
        List<Set<String>> stores = connected.stream()
                .flatMap(one -> answeringUrl(directory, one, answers).stream())
                .distinct()
                .map(answers::get)
                .toList();
        boolean allAnswered = stores.size() == connected.size();
        int copied = 0;
        int total = 0;
        for (String id : directory.pictureIds()) {
            long copies = stores.stream().filter(store -> store.contains(id)).count();
            copied += copies >= COPIES_MIN ? 1 : 0;
            total += copies > 0 || !allAnswered ? 1 : 0;
        }
        return new PhotoCopies(copied, total);
    }

    static Optional<String> answeringUrl(WebDirectory directory, Computer computer, Map<String, Set<String>> answers) {
        return directory.addresses().stream()
                .filter(address -> computer.nodes().contains(address.node()))
                .map(WebAddress::url)
                .filter(answers::containsKey)
                .findFirst();
    }

    public boolean isComplete() {
        return copied == total;
    }
}

package org.gavel.node.verification.simulation.events;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.PageServers;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.protocol.web.WebDirectory;

/** Stands in for a computer's page server: it lists its address, stores photos, and fetches them over a slow link. */
final class SimulatedPage implements PageServers, PhotoHandover.Disk {
    private final Venue venue;
    private final SimulatedComputer computer;
    private final Set<String> photos = new TreeSet<>();
    private List<String> listedUrls = List.of();

    SimulatedPage(Venue venue, SimulatedComputer computer) {
        this.venue = venue;
        this.computer = computer;
    }

    Set<String> photos() {
        return photos;
    }

    boolean isServed() {
        return computer.isOn() && computer.node().isAlive();
    }

    boolean hasSeenListed(SimulatedPage other) {
        return listedUrls.contains(other.url());
    }

    private String url() {
        return "http://" + computer.node().host().address().host() + ":8080";
    }

    private Stream<SimulatedPage> reachable() {
        return venue.computers(one -> one == computer || computer.canTalk() && one.isWorking()).stream()
                .map(SimulatedComputer::page)
                .filter(SimulatedPage::isServed);
    }

    /** Lists its address if necessary, and fetches one missing photo. */
    void follow(AuctionHouse house, WebDirectory directory) {
        listedUrls = directory.urls();
        if (!isServed()) {
            return;
        }
        if (!directory.urls().contains(url()) && computer.node().inside().isMember()) {
            house.announceWebAddress(computer.node().uid(), url());
        }
        storedPictures(directory).join().values().stream()
                .flatMap(Set::stream)
                .filter(id -> !photos.contains(id))
                .sorted()
                .findFirst()
                .ifPresent(photos::add);
    }

    @Override
    public CompletableFuture<Map<String, Set<String>>> storedPictures(WebDirectory directory) {
        return CompletableFuture.completedFuture(reachable()
                .filter(page -> directory.urls().contains(page.url()))
                .collect(Collectors.toMap(SimulatedPage::url, page -> Set.copyOf(page.photos))));
    }

    @Override
    public CompletableFuture<Set<String>> pictureIds() {
        return CompletableFuture.completedFuture(Set.copyOf(photos));
    }

    @Override
    public CompletableFuture<Void> upload(String id, String url) {
        reachable()
                .filter(page -> page.url().equals(url))
                .findFirst()
                .orElseThrow()
                .photos
                .add(id);
        venue.count("photos handed over");
        return CompletableFuture.completedFuture(null);
    }

    /** Returns true if each of its photos is also on another of the given computers. */
    boolean isCopiedTo(Predicate<SimulatedComputer> wanted) {
        return photos.stream().allMatch(id -> venue.computers(wanted).stream()
                .anyMatch(one -> one != computer && one.page().photos.contains(id)));
    }

    /** Deletes the photos, as a computer does that has handed over. */
    void delete() {
        if (!isCopiedTo(any -> true)) {
            throw venue.violation(InvariantNames.PHOTOS_KEPT, computer + " deletes the only copy of a photo");
        }
        photos.clear();
    }
}

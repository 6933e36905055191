package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.testing.Eventually;

/** Stocks an event, notes what it has acknowledged, and compares every bill with those notes. */
final class EventBooks {
    private static final long STEP_CENTS = 5_00;
    private static final long CHARGE_CENTS = 12_00;
    private static final int SMALL_PHOTO_BYTES = 15_000;
    private static final int LARGE_PHOTO_BYTES = 120_000;

    private final AuctionHouse desk;
    private final List<String> sales = new ArrayList<>();
    private final List<Lot> lots = new ArrayList<>();
    private final List<Guest> guests = new ArrayList<>();
    private final Set<String> photos = new HashSet<>();
    private final Set<String> acknowledgedCharges = new HashSet<>();
    /** Has the paddle of each charge that was sent, by its title. */
    private final Map<String, Integer> charges = new HashMap<>();

    record Guest(int paddle, String token) {}

    /** A lot with the bids that were accepted for it. */
    static final class Lot {
        final String saleId;
        final String number;
        private final TreeMap<Long, Integer> paddlesByCents = new TreeMap<>();
        private long offeredCents;

        Lot(String saleId, String number) {
            this.saleId = saleId;
            this.number = number;
        }

        synchronized long nextCents() {
            offeredCents += STEP_CENTS;
            return offeredCents;
        }

        synchronized void onAccepted(long cents, int paddle) {
            paddlesByCents.put(cents, paddle);
        }
    }

    EventBooks(AuctionHouse desk) {
        this.desk = desk;
    }

    List<Lot> lots() {
        return lots;
    }

    List<Guest> guests() {
        return guests;
    }

    void addSales(int count, int lotCount) {
        List<SaleLot> all = MadeUpLots.lots(lotCount, 150).stream()
                .map(lot -> aLot(lot.number(), lot.title())
                        .description(lot.description())
                        .start(STEP_CENTS)
                        .increment(STEP_CENTS)
                        .build())
                .toList();
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 7_200_000, 0, 0, 0, "EUR", Steps.USUAL);
        for (int i = 0; i < count; i++) {
            List<SaleLot> own = all.subList(i * lotCount / count, (i + 1) * lotCount / count);
            String saleId = desk.startSale(SaleRequest.of("table" + i, "Table " + i, terms))
                    .join()
                    .auctionId();
            say(saleId, SaleWord.lots(own));
            say(saleId, SaleWord.begin());
            sales.add(saleId);
            own.forEach(lot -> lots.add(new Lot(saleId, lot.number())));
        }
    }

    private void say(String saleId, SaleWord word) {
        assertThat(desk.say(saleId, word).join().accepted()).isTrue();
    }

    void addPhotos(int count) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (Lot lot : lots.subList(0, count)) {
            byte[] small = new byte[SMALL_PHOTO_BYTES];
            byte[] large = new byte[LARGE_PHOTO_BYTES];
            random.nextBytes(small);
            random.nextBytes(large);
            StoredPicture photo = StoredPicture.of(small, large);
            desk.setPictures(lot.saleId, Map.of(lot.number, photo.id())).join();
            new PictureClient().upload(EventComputers.url(1), photo);
            photos.add(photo.id());
        }
    }

    void addGuests(int count) {
        for (int i = 0; i < count; i++) {
            String token = new NewTokens().get();
            guests.add(new Guest(desk.checkIn("Guest " + i, token).join().paddle(), token));
        }
    }

    /** Charges another guest, and returns once that is acknowledged. If it fails, the charge may count or not. */
    void charge() {
        int paddle = guests.get(charges.size()).paddle();
        String title = "Raffle " + charges.size();
        charges.put(title, paddle);
        Ledger ledger = desk.ledger().join();
        desk.record(ledger.changes().charge(ledger.guests(paddle).get(0), title, CHARGE_CENTS, "EUR"), "")
                .join();
        acknowledgedCharges.add(title);
    }

    /** Ends the sales, checks everything, and returns the number of bills. Every bid must have been answered. */
    int closeAndCheck() throws Exception {
        Map<String, Long> bids = new HashMap<>();
        for (String saleId : sales) {
            say(saleId, SaleWord.closeLots(""));
            Eventually.USUALLY.holds(
                    "the sale ends",
                    () -> desk.sale(saleId).join().phase().word().equals("finished"));
            desk.sale(saleId).join().lots().forEach(lot -> bids.put(lot.lot(), lot.bids()));
        }
        Map<Integer, Map<String, Long>> expected = new HashMap<>();
        for (Lot lot : lots) {
            assertThat(bids.get(lot.number))
                    .as("the bids on lot %s", lot.number)
                    .isEqualTo(lot.paddlesByCents.size());
            Map.Entry<Long, Integer> best = lot.paddlesByCents.lastEntry();
            if (best != null) {
                expected.computeIfAbsent(best.getValue(), paddle -> new HashMap<>())
                        .put(lot.number, best.getKey());
            }
        }
        Ledger ledger = desk.ledger().join();
        Map<Integer, Map<String, Long>> billed = lines(ledger);
        charges.forEach((title, paddle) -> {
            if (acknowledgedCharges.contains(title)
                    || billed.getOrDefault(paddle, Map.of()).containsKey(title)) {
                expected.computeIfAbsent(paddle, same -> new HashMap<>()).put(title, CHARGE_CENTS);
            }
        });
        assertThat(billed).isEqualTo(expected);
        assertThat(ledger.guests()).hasSameSizeAs(guests);
        assertThat(desk.currentWebDirectory().join().pictureIds()).isEqualTo(photos);
        for (int computer : EventComputers.ALL) {
            assertThat(photos).allMatch(id -> new PictureClient()
                    .download(List.of(EventComputers.url(computer)), id)
                    .isPresent());
        }
        return billed.size();
    }

    /** Returns each paddle's amounts, by the lot's number or the charge's title. */
    private static Map<Integer, Map<String, Long>> lines(Ledger ledger) {
        Map<Integer, Map<String, Long>> billed = new HashMap<>();
        for (Bill bill : ledger.bills()) {
            Map<String, Long> lines = billed.computeIfAbsent(bill.guest().paddle(), paddle -> new HashMap<>());
            bill.purchases().forEach(row -> lines.merge(row.lot(), row.totalCents(), Long::sum));
            bill.extras().forEach(extra -> lines.merge(extra.title(), extra.cents(), Long::sum));
            assertThat(bill.balanceCents())
                    .isEqualTo(
                            lines.values().stream().mapToLong(Long::longValue).sum());
        }
        return billed;
    }
}

package org.gavel.desktop.ui;

import org.gavel.desktop.feed.Failures;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.NoAnswerException;

/** Ends an auction of one item before its time, and tells the user if that fails. */
public final class EarlyEnd {
    private EarlyEnd() {}

    public static void request(Desk desk, String auctionId, String title) {
        String refused = "The auction of " + title + " was not ended";
        desk.house()
                .say(auctionId, SaleWord.endEarly())
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (Failures.cause(failure) instanceof NoAnswerException) {
                                desk.notify(Notice.of("The end is not confirmed yet", Failures.message(failure)));
                            } else if (failure != null) {
                                desk.notify(Notice.failure(refused, failure));
                            } else if (!result.accepted()) {
                                desk.notify(Notice.warning(refused, result.reason()));
                            }
                        },
                        desk.ui());
    }
}

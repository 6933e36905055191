package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.protocol.client.AuctionClient;

/** Says how an {@link AuctionClient} carries out each {@link HouseCall}. */
final class ClientCalls {
    private ClientCalls() {}

    /** Returns a table that only the client's thread may call. */
    static CallTable of(AuctionClient client) {
        return new CallTable()
                .on(HouseCall.Start.class, call -> client.start(call.request()))
                .on(HouseCall.StartSale.class, call -> client.startSale(call.request()))
                .on(HouseCall.Join.class, call -> client.join(call.auctionId(), call.listener()))
                .on(HouseCall.Watch.class, call -> {
                    client.watch(call.auctionId(), call.listener());
                    return CompletableFuture.completedFuture(null);
                })
                .on(HouseCall.Leave.class, call -> client.leave(call.auctionId()))
                .on(HouseCall.ReadQuote.class, call -> client.quote(call.auctionId()))
                .on(HouseCall.ReadSale.class, call -> client.sale(call.saleId()))
                .on(HouseCall.Bid.class, call -> client.bid(call.auctionId(), call.amountCents(), call.note()))
                .on(HouseCall.Say.class, call -> client.say(call.saleId(), call.word()))
                .on(HouseCall.ReadHistory.class, call -> client.histories().page(call.query()))
                .on(HouseCall.PreviewRemoval.class, call -> client.histories()
                        .previewRemoval(call.saleId(), call.paddle()))
                .on(HouseCall.PreviewUndo.class, call -> client.histories()
                        .previewUndo(call.saleId(), call.lot(), call.paddle()))
                .on(HouseCall.ReportLate.class, call -> client.histories().reportLate(call.bid()))
                .on(HouseCall.ListItems.class, call -> client.items().list(call.query()))
                .on(HouseCall.AddItem.class, call -> client.items().add(call.item()))
                .on(HouseCall.EditItem.class, call -> client.items().edit(call.itemId(), call.edit()))
                .on(HouseCall.RemoveItem.class, call -> client.items().remove(call.itemId()))
                .on(HouseCall.ImportItems.class, call -> client.items().importAll(call.items()))
                .on(HouseCall.ReadTitle.class, call -> client.title())
                .on(HouseCall.ReadLedger.class, call -> client.ledger())
                .on(HouseCall.RecordChanges.class, call -> client.recordAll(call.changes(), call.reason()))
                .on(HouseCall.EraseNames.class, call -> client.eraseNames())
                .on(HouseCall.ReadDirectory.class, call -> client.web().directory())
                .on(HouseCall.ReadCurrentDirectory.class, call -> client.web().currentDirectory())
                .on(HouseCall.CheckIn.class, call -> client.web().checkIn(call.name(), call.token(), call.contact()))
                .on(HouseCall.ReadContacts.class, call -> client.web().contacts())
                .on(HouseCall.SetContacts.class, call -> client.web().setContacts(call.byPaddle()))
                .on(HouseCall.IssueShortCode.class, call -> client.web()
                        .shortCode(call.paddle(), call.renew(), new NewTokens()))
                .on(HouseCall.SignInWithCode.class, call -> client.web()
                        .signIn(call.paddle(), call.code(), call.token()))
                .on(HouseCall.AddTokens.class, call -> client.web().addTokens(call.paddles(), new NewTokens()))
                .on(HouseCall.Block.class, call -> client.web().block(call.paddle(), call.blocked()))
                .on(HouseCall.SignOut.class, call -> client.web().signOut(call.paddle()))
                .on(HouseCall.AnnounceWebAddress.class, call -> client.web().announce(call.node(), call.url()))
                .on(HouseCall.SetPictures.class, call -> client.web().setPictures(call.saleOrItemId(), call.idsByLot()))
                .on(HouseCall.ChangeEvent.class, call -> client.web().changeEvent(call.change()))
                .on(HouseCall.ReadStatus.class, call -> client.status())
                .on(HouseCall.InjectFault.class, call -> client.fault(call.node(), call.fault(), call.forMs()))
                .on(HouseCall.Forget.class, call -> client.forget(call.node()))
                .on(HouseCall.Release.class, call -> client.release(call.itemId()))
                .on(HouseCall.MoveName.class, call -> client.moveName(call.name()))
                .on(HouseCall.FindSurvivors.class, call -> client.survivingReplicas())
                .on(HouseCall.Recover.class, call -> client.recover(call.replica()))
                .on(HouseCall.TakeCensus.class, call -> client.census())
                .on(HouseCall.ContinueEvent.class, call -> client.continueEvent(call.request()))
                .on(HouseCall.ReadSnapshot.class, call -> client.eventSnapshot());
    }
}

package org.gavel.node.cli.ledger;

import static org.gavel.node.cli.command.ClientCommand.await;

import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.SalePaddle;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.notation.SaleTitles;
import org.gavel.protocol.text.PlainText;

/** Offers the person who has blocked a guest to remove that guest's bids, sale by sale. */
final class RemovalOffer {
    private RemovalOffer() {}

    /** The block has taken effect, so a failure is only reported. */
    static void make(CommandContext context, AuctionHouse house, int paddle) {
        for (SaleResult sale :
                await(house.ledger().exceptionally(failure -> Ledger.EMPTY)).sales()) {
            if (!sale.single() && !sale.finished()) {
                try {
                    offer(context, house, sale, paddle);
                } catch (ClientException e) {
                    context.lines()
                            .err(PlainText.line("the bids in " + SaleTitles.quoted(sale.title()) + " may still stand: "
                                    + e.getMessage()));
                }
            }
        }
    }

    private static void offer(CommandContext context, AuctionHouse house, SaleResult sale, int paddle) {
        SaleInfo info = await(house.sale(sale.saleId()));
        int inSale = await(SalePaddle.find(house, info, paddle)).orElse(0);
        if (inSale == 0) {
            return;
        }
        RemovalPreview preview = await(house.histories().previewRemoval(sale.saleId(), inSale));
        if (preview.changes().isEmpty()) {
            return;
        }
        RemovalSentences.preview(preview).forEach(context.lines()::err);
        if (Question.isYes(
                context,
                "That is what removing the guest's bids from " + SaleTitles.quoted(sale.title()) + " would do.",
                RemovalSentences.FINAL + " " + RemovalSentences.question(inSale))) {
            await(ClerkCommands.send(house, info, SaleWord.removeBids(inSale, "")));
            context.lines().err("the guest's bids were removed from " + SaleTitles.quoted(sale.title()));
        }
    }
}

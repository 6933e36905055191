package org.gavel.node.cli.item;

import org.gavel.node.cli.command.CommandContext;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Groups the subcommands of {@code item}. */
public final class ItemCommands {
    private ItemCommands() {}

    /** Returns the group. It wraps the context, because every client command expects that as its parent. */
    public static CommandLine group(CommandContext context) {
        CommandSpec group = CommandSpec.wrapWithoutInspection(context).name("item");
        group.usageMessage()
                .description("Adds, changes, removes or imports items while the cluster runs.")
                .footer(
                        "",
                        "Examples:",
                        "  gavel-node item add \"Oak table\" --start-price 80",
                        "  gavel-node item edit oak-table --reserve 120",
                        "  gavel-node item remove oak-table",
                        "  gavel-node item import stock.xlsx");
        return new CommandLine(group)
                .addSubcommand(new AddItemCommand())
                .addSubcommand(new EditItemCommand())
                .addSubcommand(new RemoveItemCommand())
                .addSubcommand(new ImportItemsCommand());
    }
}

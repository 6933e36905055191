package org.gavel.node.cli.command;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.Waiting;
import org.gavel.node.credentials.Passphrases;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.EventField;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** What all client commands share: the connection, the lines, and waiting for an answer. */
public abstract class ClientCommand implements Callable<Integer> {
    public static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    @Spec
    CommandSpec spec;

    @Mixin
    protected ClientOptions options;

    @ParentCommand
    protected CommandContext context;

    /** Is null in a command that runs without a cluster. */
    protected Completeness completeness;

    @Override
    public Integer call() {
        completeness = new Completeness(context.lines(), json());
        AuctionHouse house = context.opener().open(options);
        try {
            return completeness.conclude(runAsMeant(house));
        } catch (LedgerException refusal) {
            throw refusal.kind().isAbsence() ? completeness.notFound(refusal) : refusal;
        } catch (RefusedException refusal) {
            if (!askForPassphrase()) {
                throw refusal;
            }
        } finally {
            if (context.shell() == null) {
                house.close();
            }
        }
        return call();
    }

    /** Asks for the passphrase of a secured cluster. Returns false if none is needed or no person can be asked. */
    private boolean askForPassphrase() {
        if (!options.cluster.needsPassphrase() || context.shell() != null || !Question.isWelcome(context)) {
            return false;
        }
        String prompt = "Cluster '" + options.cluster.cluster() + "' is secured. Enter its passphrase (five words):";
        while (options.cluster.needsPassphrase()) {
            try {
                options.cluster.admit(Passphrases.parse(Question.secret(context, prompt)));
            } catch (IllegalArgumentException e) {
                prompt = e.getMessage() + ". Try again:";
            }
        }
        return true;
    }

    private int runAsMeant(AuctionHouse house) {
        Optional<IdResolver> id = IdResolver.in(spec);
        try {
            return runWithClearAmounts(house);
        } catch (RefusedException refusal) {
            try {
                id.orElseThrow(() -> refusal).correct(house, refusal);
            } catch (RefusedException unresolved) {
                throw refusal.code() == RefusalCode.NO_SUCH_AUCTION ? completeness.notFound(unresolved) : unresolved;
            }
            return runWithClearAmounts(house);
        }
    }

    private int runWithClearAmounts(AuctionHouse house) {
        AmountConverter.requireClear(spec, () -> currenciesOfAmounts(house));
        return run(house);
    }

    /** Returns the currencies in which the command's amounts may count. A command that knows better overrides this. */
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        return Stream.concat(Stream.of(clusterCurrency(house)), await(house.ledger()).currencies().stream()).toList();
    }

    /** Returns the cluster's currency, or an empty string. */
    protected static String clusterCurrency(AuctionHouse house) {
        return await(house.currentWebDirectory()).event().get(EventField.CURRENCY);
    }

    /** Returns the currency of an item's prices: its own, or else the cluster's. */
    protected static String currencyOfItem(AuctionHouse house, String id) {
        return await(house.list()).items().stream().filter(item -> item.id().equals(id) && item.currency() != null).map(ItemInfo::currency).findFirst()
                .orElseGet(() -> clusterCurrency(house));
    }

    /** @return the exit code */
    public abstract int run(AuctionHouse house);

    /** Returns the currency that stood beside the command's amounts, or an empty string. */
    protected String typedCurrency() {
        return AmountConverter.currencyIn(spec);
    }

    protected boolean json() {
        return options.json || context.shell() != null && context.shell().json();
    }

    protected void out(String line) {
        context.lines().out(completeness == null ? line : completeness.marked(line));
    }

    /** One line of JSON, or else a line for people. */
    protected void out(Object json, String line) {
        out(json() ? GSON.toJson(json) : PlainText.line(line));
    }

    /**
     * Waits for an answer.
     *
     * @throws org.gavel.protocol.client.ClientException if the call failed so
     * @throws CliException if this thread is interrupted, as by Ctrl-C in the shell
     */
    public static <T> T await(CompletableFuture<T> answer) {
        try {
            return Waiting.on(answer);
        } catch (InterruptedException e) {
            throw new CliException(ExitCode.INTERRUPTED, "interrupted while waiting for the answer", e);
        }
    }
}

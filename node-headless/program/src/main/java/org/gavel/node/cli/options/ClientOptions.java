package org.gavel.node.cli.options;

import java.nio.file.Path;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What every client command takes. */
public final class ClientOptions {
    @Spec(Spec.Target.MIXEE)
    public CommandSpec command;

    @Mixin
    public ClusterOptions cluster;

    private String typed = IdentityFile.defaultName();
    private String as = typed;

    @Option(names = "--json", description = "print one JSON object per line (see docs/reference/json.md)")
    public boolean json;

    @Option(names = "--timeout", paramLabel = "TIME", converter = DurationConverter.class, preprocessor = DurationConverter.class, defaultValue = ClientSettings.TIMEOUT_MS / 1_000 + "s",
            description = "how long to wait for the cluster and its answer (default: ${DEFAULT-VALUE}, but " + ClientSettings.DISCOVERY_MS / 1_000 + "s if no node is found)")
    public long timeoutMs;

    @Option(names = "--history", paramLabel = "FILE",
            description = "append every auction operation to this file, for 'check-history' (see docs/reference/history-checker.md)")
    public Path history;

    @Option(names = "--as", paramLabel = "NAME", description = "your bidder name; its identity is created on first use and stored on this machine (default: your user name)")
    void as(String name) {
        try {
            as = Names.parse(name);
            typed = name;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), "--as: " + e.getMessage(), e);
        }
    }

    /** Returns the client's settings. Unless the user has chosen a timeout, a search without any answer ends early. */
    public ClientSettings settings(Uid bidder) {
        ClientSettings defaults = ClientSettings.defaults(cluster.cluster(), bidder, as);
        boolean isChosen = command.commandLine().getParseResult().hasMatchedOption("--timeout") || isSetting("--timeout");
        return isChosen ? defaults.withTimeoutMs(timeoutMs) : defaults;
    }

    private boolean isSetting(String option) {
        IDefaultValueProvider settings = command.defaultValueProvider();
        try {
            return settings != null && settings.defaultValue(command.findOption(option)) != null;
        } catch (Exception e) {
            throw new IllegalStateException("the settings were read before, and cannot fail now", e);
        }
    }

    /** The bidder's name, as it is shown. */
    public String as() {
        return as;
    }

    /** The same as it was typed: a former version may have kept that very spelling. */
    public String typedName() {
        return typed;
    }
}

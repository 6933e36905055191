package org.gavel.node.cli.options;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.gavel.node.credentials.Passphrases;
import org.gavel.node.credentials.PersonalKeyFile;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.options.PeerConverter;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.Names;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where the cluster is: common to nodes and clients. */
public final class ClusterOptions {
    static final int CLUSTER_CHARS_MAX = 64;
    static final int PEERS_MAX = 128;
    private static final String STANDARD_INPUT = "-";
    /** This leaves ample room for a passphrase and all its operators. */
    private static final int HANDOVER_BYTES_MAX = 16_384;

    @Spec(Spec.Target.MIXEE)
    CommandSpec command;

    private String cluster;
    private int port;
    private List<Address> peers = new ArrayList<>();
    /** Of a closed cluster; null until it is needed, and for an open one. */
    private ClusterKey key;
    /** Is null until it has been read, which a pipe allows only once. */
    private Passphrases.Contents passphrase;
    private volatile boolean closed;

    @Option(names = "--bind", paramLabel = "WHERE", defaultValue = "loopback",
            description = "the network to use: loopback (this machine only, the default), lan (the local network), the name of a network interface, or an address of this machine")
    public String bind;

    @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "gavel", description = "name of the cluster; clusters with other names are ignored (default: ${DEFAULT-VALUE})")
    void cluster(String name) {
        try {
            cluster = Names.parse(name, CLUSTER_CHARS_MAX);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), "--cluster: " + e.getMessage(), e);
        }
    }

    @Option(names = "--port", paramLabel = "PORT", defaultValue = "" + UdpHostSettings.DISCOVERY_PORT, description = "UDP port on which nodes are discovered by broadcast (default: ${DEFAULT-VALUE})")
    void port(int number) {
        checkPort(command, number);
        port = number;
    }

    /** Refuses a value of {@code --port} that is no port. */
    public static void checkPort(CommandSpec command, int number) {
        if (number < 1 || number > 65_535) {
            throw new ParameterException(command.commandLine(), "--port must be 1 to 65535, not " + number);
        }
    }

    @Option(names = "--passphrase-file", paramLabel = "FILE", description = "file with the passphrase of a secured cluster, as 'phrase' prints it; - reads it from standard input")
    Path passphraseFile;

    /** {@link Settings} turns this option into the defaults of the others. */
    @Option(names = "--event", paramLabel = "NAME", description = "an event of this computer, as 'event list' shows it; it stands for --cluster, --bind, --port, --peer and --passphrase-file")
    String event;

    @Option(names = "--config", paramLabel = "FILE", description = "settings file with defaults for options, in lines such as 'cluster = hall'; 'config' shows the settings")
    Path config;

    @Option(names = "--peer", paramLabel = "HOST[:PORT]", split = ",", converter = PeerConverter.class,
            description = "a machine whose nodes are contacted directly, for networks that block broadcasts or their answers; may be repeated")
    void peers(List<Address> addresses) {
        checkPeers(command, addresses);
        peers = addresses;
    }

    /** Refuses too many values of {@code --peer}. */
    public static void checkPeers(CommandSpec command, List<Address> addresses) {
        if (addresses.size() > PEERS_MAX) {
            throw new ParameterException(command.commandLine(), "--peer may be given " + PEERS_MAX + " times at most");
        }
    }

    public String cluster() {
        return cluster;
    }

    public int port() {
        return port;
    }

    public List<Address> peers() {
        return peers;
    }

    public boolean hasPassphrase() {
        return passphraseFile != null;
    }

    /** Returns the passphrase as one line for {@link #takeOver}, or null if another process can read the file itself. */
    public String handOver(InputStream in) {
        boolean isThisProcesses = passphraseFile != null && (readsStandardInput() || !Files.isRegularFile(passphraseFile)
                || passphraseFile.startsWith("/dev") || passphraseFile.startsWith("/proc"));
        return isThisProcesses ? Base64.getEncoder().encodeToString(passphrase(in).text().getBytes(StandardCharsets.UTF_8)) : null;
    }

    /** Takes the passphrase from a line that {@link #handOver} has made, in place of the file. */
    public void takeOver(InputStream in) {
        passphrase = Passphrases.Contents.parse(new String(Base64.getDecoder().decode(StandardInput.readLine(in, HANDOVER_BYTES_MAX)), StandardCharsets.UTF_8));
    }

    private boolean readsStandardInput() {
        return passphraseFile.toString().equals(STANDARD_INPUT);
    }

    private Passphrases.Contents passphrase(InputStream in) {
        if (passphrase == null) {
            try {
                passphrase = readsStandardInput() ? Passphrases.Contents.parse(StandardInput.readSavedLine(in)) : Passphrases.read(passphraseFile);
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, e.getMessage(), e);
            }
        }
        return passphrase;
    }

    /** @param in where words may stand that no file has */
    public Admission admission(InputStream in) {
        if (key == null && passphraseFile != null) {
            admit(passphrase(in).phrase());
        }
        List<Operator> operators = passphrase == null ? List.of() : passphrase.operators();
        return Admission.to(cluster, key, new Operators(operators, key == null ? null : PersonalKeyFile.of(SystemText.environment()).key()), () -> closed = true);
    }

    public void admit(Phrase phrase) {
        key = ClusterKey.of(phrase, cluster);
    }

    /** A closed cluster was met, and has not understood these options. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns whether a secured cluster has answered although no passphrase was given. */
    public boolean needsPassphrase() {
        return closed && key == null;
    }
}

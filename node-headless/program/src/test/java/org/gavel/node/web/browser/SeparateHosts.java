package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.GavelNode;
import org.gavel.node.process.VirtualLan;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;

/** Runs a silent sale on four hosts of a {@link VirtualLan}, of which two serve the page, and a phone on a fifth. */
final class SeparateHosts {
    static final int EAST = 1;
    static final int WEST = 2;
    static final String SALE = "sale-1";

    private static final int DESK = 4;
    private static final int PHONE = 5;
    private static final String SUBNET = "10.77.0.";

    private final JvmLauncher program =
            new JvmLauncher(System.getProperty("java.class.path"), GavelNode.class.getName(), List.of());
    private final Map<Integer, VirtualLan.Running> nodes = new HashMap<>();
    private final VirtualLan lan;
    private final Path home;

    SeparateHosts(VirtualLan lan, Path home) {
        this.lan = lan;
        this.home = home;
    }

    static String url(int host) {
        return "http://" + SUBNET + host + ":8080";
    }

    /** Starts the nodes, and sells a lamp and a vase. */
    void startSale() throws Exception {
        for (int host = 1; host <= DESK; host++) {
            lan.machine(host, SUBNET + host);
            startNode(host);
        }
        Path lots = Files.writeString(home.resolve("lots.csv"), "Lot,Title,Start price\n1,Lamp,10\n2,Vase,10\n");
        VirtualLan.Running sell = start(DESK, "sell " + lots + " --way silent --each 1h --currency EUR --yes");
        assertThat(sell.process().waitFor()).as("the exit code of sell").isZero();
    }

    Chromium startPhone() throws Exception {
        lan.machine(PHONE, SUBNET + PHONE);
        return Chromium.behind(lan.on(PHONE), List.of(SUBNET + EAST, SUBNET + WEST), home);
    }

    /** Starts a host's node with the data that it had, unless it is running. */
    void startNode(int host) throws IOException {
        if (!nodes.containsKey(host)) {
            String options = " --open --founders 4 --name host" + host + " --uid " + host;
            nodes.put(host, start(host, "node" + options + (host <= WEST ? " --web 8080" : "")));
        }
    }

    void awaitWebServer(int host) {
        lan.awaitOutput(nodes.get(host), url(host));
    }

    void killNode(int host) throws InterruptedException {
        nodes.remove(host).process().destroyForcibly().waitFor();
    }

    void connectPhone(boolean isConnected) throws Exception {
        lan.link(PHONE, isConnected);
    }

    private VirtualLan.Running start(int host, String line) throws IOException {
        List<String> arguments = List.of((line + " --bind lan").split(" "));
        return lan.start(host, program.command(JvmFlags.SMALL_FOOTPRINT, arguments));
    }
}

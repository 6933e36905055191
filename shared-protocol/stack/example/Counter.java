import java.io.IOException;
import java.util.List;
import java.util.Scanner;
import org.gavel.protocol.api.Replicated;
import org.gavel.protocol.api.RingMember;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.NodeRef;

/** A counter that every node of a ring replicates. Each number that you type is added on all of them. */
public class Counter implements Replicated {
    private static final int DISCOVERY_PORT = Integer.getInteger("port", 45_450);
    private static String shown = "";

    private long count;

    @Override
    public void apply(String command) {
        count += Long.parseLong(command);
    }

    @Override
    public String snapshot() {
        return Long.toString(count);
    }

    @Override
    public void restore(String snapshot) {
        count = Long.parseLong(snapshot);
    }

    public static void main(String[] args) throws IOException {
        if (args.length != 2 || !args[1].matches("[1-9]\\d{0,8}")) {
            stop("Give this node a name and an ID of up to nine digits, other than 0, such as: amber 10");
        }
        // The host has the sockets, the timers and the one thread on which all protocols run.
        UdpHost host = UdpHost.open(UdpHostSettings.of(BindAddress.resolve("loopback"), DISCOVERY_PORT));
        RingMember<Counter> member =
                new RingMember<>(host, "counter", Long.parseLong(args[1]), args[0], Counter::new, Counter::stop);
        member.onChange(Counter::show);
        host.start(member.receiver()).execute(member::start);

        System.out.println("Looking for the ring. Type a number to add it, or press Ctrl+C to kill this node.");
        Scanner input = new Scanner(System.in);
        while (input.hasNextLine()) {
            String line = input.nextLine().strip();
            if (line.matches("-?\\d{1,9}")) {
                host.execute(() -> member.submit(line));
            } else {
                System.out.println("Type a whole number of up to nine digits, such as 5.");
            }
        }
    }

    private static void show(RingMember.Status<Counter> status) {
        List<String> names =
                status.members().stream().map(NodeRef::name).sorted().toList();
        String manager = status.manager().map(NodeRef::name).orElse("none (electing, or waiting for a majority)");
        String line = "count " + status.state().count + ", manager " + manager + ", ring " + names;
        if (!line.equals(shown)) {
            shown = line;
            System.out.println(line);
        }
    }

    private static void stop(String reason) {
        System.err.println(reason);
        System.exit(1);
    }
}

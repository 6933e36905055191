package org.gavel.node.server.api;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.server.context.NodeControl;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.InjectedFault.Kind;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Worded;

/**
 * Injects faults into this node on request, if it was started with {@code --allow-faults}, and ends them on time.
 *
 * <p>A command for a fault names an incarnation, and is acknowledged and shown in the node's status before it acts.
 */
public final class FaultHandler {
    /** A fault starts after this delay, so that its acknowledgement and the next batch of trace events leave first. */
    public static final long START_DELAY_MS = 60;

    private record Running(InjectedFault fault, long untilMs) {}

    private final NodeContext context;
    private final Host host;
    private final CurrentRing current;
    private final LinkLayer links;
    private final NodeControl control;
    private final Runnable onChange;
    private final Map<Kind, Running> running = new EnumMap<>(Kind.class);

    FaultHandler(NodeContext context, CurrentRing current, LinkLayer links, NodeControl control, Runnable onChange) {
        this.context = context;
        this.host = context.host();
        this.current = current;
        this.links = links;
        this.control = control;
        this.onChange = onChange;
    }

    /** Returns the faults that have not ended, with their remaining times. */
    List<InjectedFault> faults() {
        return running.values().stream()
                .map(each -> each.fault().lasting(Math.max(1, each.untilMs() - host.nowMs())))
                .toList();
    }

    /** Returns the program that runs this node. */
    NodeControl control() {
        return control;
    }

    public void onSurvey(NodeRef console, Message.FaultSurvey survey, KeptDownNodes keptDown) {
        List<Address> members = current.view() == null
                ? List.of()
                : current.view().nodes().stream()
                        .map(node -> links.current(node).address())
                        .toList();
        links.sendUnreliable(
                console,
                Links.NODE_GROUP,
                new Message.FaultSurveyReply(
                        survey.nonce(),
                        links.current(context.self()),
                        current.settings().allowFaults(),
                        faults(),
                        Stream.concat(
                                        members.stream(),
                                        keptDown.all().stream().map(node -> Address.parse(node.address())))
                                .toList()));
    }

    public void onFault(NodeRef client, Message.Fault command) {
        Optional<InjectedFault> fault = Worded.find(Kind.class, command.fault())
                .map(kind -> new InjectedFault(
                        kind, command.forMs(), command.peers(), command.percent(), command.delayMs(), user(command)));
        String refusal = refusal(command, fault);
        links.send(client, Links.NODE_GROUP, new Message.FaultReply(command.requestId(), refusal.isEmpty(), refusal));
        if (refusal.isEmpty()) {
            inject(fault.orElseThrow());
        }
    }

    /** Every status repeats the name, so one that no client would send is left out. */
    private static String user(Message.Fault command) {
        return command.by().length() > Names.CHARS_MAX ? "" : PlainText.line(command.by());
    }

    private String refusal(Message.Fault command, Optional<InjectedFault> fault) {
        if (!command.target().equals(context.self().peer())) {
            return "the node has been restarted since it was looked up; try again";
        }
        if (!current.settings().allowFaults()) {
            return "this node was started without --allow-faults";
        }
        return fault.map(this::refusal)
                .orElse("unknown fault '" + command.fault() + "'; use kill, shutdown, pause or isolate");
    }

    private String refusal(InjectedFault fault) {
        if (fault.keepsDown() && !control.isSupervised()) {
            return "this node was started without --nodes, so nothing restarts it and it stays down without --for";
        }
        if ((fault.kind().lasts() || fault.keepsDown())
                && (fault.forMs() <= 0 || fault.forMs() > InjectedFault.DURATION_MS_MAX)) {
            return "a fault must last between 1 ms and 1 h";
        }
        boolean isShare = fault.percent() >= 0 && fault.percent() <= 100;
        return isShare && fault.delayMs() >= 0 && fault.delayMs() <= InjectedFault.DELAY_MS_MAX
                ? ""
                : "a share must be 0 to 100%, and a delay at most 10 s";
    }

    /** Announces a valid fault to the monitors, and starts it shortly afterwards. */
    public void inject(InjectedFault fault) {
        if (fault.kind() == Kind.HEAL) {
            List.copyOf(running.values()).forEach(this::end);
            return;
        }
        Running added = new Running(fault, host.nowMs() + START_DELAY_MS + fault.forMs());
        running.keySet().removeIf(kind -> kind.separates() && fault.kind().separates());
        running.put(fault.kind(), added);
        if (fault.kind() == Kind.SHUTDOWN && fault.keepsDown()) {
            // Monitors learn from this second fault that the node will stay away.
            InjectedFault down = InjectedFault.of(Kind.KEEP_DOWN, fault.forMs()).causedBy(fault.by());
            running.put(Kind.KEEP_DOWN, new Running(down, added.untilMs()));
        }
        trace(
                TraceKind.FAULT_INJECTED,
                fault.phrase() + " on request" + (fault.by().isEmpty() ? "" : " of " + fault.by()));
        // The delay counts from the end of this event-loop iteration, because nothing is sent before that.
        host.atEndOfPass(() -> host.schedule(START_DELAY_MS, () -> start(added)));
    }

    private void start(Running added) {
        InjectedFault fault = added.fault();
        if (running.get(fault.kind()) != added) {
            return;
        }
        if (fault.kind().lasts()) {
            host.schedule(fault.forMs(), () -> end(added));
        }
        enforce();
        if (fault.keepsDown()) {
            control.keepDown(fault.forMs());
        }
        switch (fault.kind()) {
            case KILL, KEEP_DOWN -> control.kill();
            case SHUTDOWN -> control.terminate();
            case PAUSE -> control.pause(fault.forMs());
            case ISOLATE -> control.onIsolated(true);
            default -> {
                // The link layer does the rest.
            }
        }
    }

    private void end(Running ended) {
        Kind kind = ended.fault().kind();
        if (running.get(kind) != ended) {
            return;
        }
        running.remove(kind);
        enforce();
        if (kind == Kind.ISOLATE) {
            control.onIsolated(false);
        }
        trace(TraceKind.FAULT_ENDED, "is rid of the fault '" + kind.word() + "'");
    }

    private void enforce() {
        links.impair(faults());
        context.partition().clear();
        faults().forEach(fault -> context.partition().addAll(fault.peers()));
    }

    private void trace(TraceKind kind, String sentence) {
        context.trace(
                AuctionTraceSource.FAULT, kind, Links.NODE_GROUP, context.self().uid(), sentence);
        onChange.run();
    }
}

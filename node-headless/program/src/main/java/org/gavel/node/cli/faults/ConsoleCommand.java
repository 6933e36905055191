package org.gavel.node.cli.faults;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.client.AdmissionRefusal;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConsoleAccess;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.faults.FaultSurvey;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message.FaultSurveyReply;

/** A command that talks to the nodes through a fault console, so that it also works during a fault. */
abstract class ConsoleCommand extends ClientCommand {
    static final String NEEDS = "The nodes must run with --allow-faults (the default on loopback).";

    private ConsoleAccess console;

    @Override
    public final int run(AuctionHouse house) {
        ClusterOptions where =
                context.shell() == null ? options.cluster : context.shell().cluster();
        try (ConsoleAccess opened = context.opener().console(where, context.in(), options.timeoutMs)) {
            console = opened;
            FoundNodes nodes = survey(where);
            run(nodes);
            if (!nodes.silent().isEmpty()) {
                context.lines()
                        .err("no answer came from "
                                + NodeSummary.joinNames(nodes.silent().stream()
                                        .map(Address::toString)
                                        .toList())
                                + "; if a node there is only paused, repeat this command when it has resumed");
            }
            return ExitCode.DONE;
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    abstract void run(FoundNodes nodes);

    private FoundNodes survey(ClusterOptions where) {
        try {
            FaultSurvey.Findings found = await(console.call(each -> each.survey(List.of())));
            return new FoundNodes(found.replies(), found.silent());
        } catch (NoAnswerException e) {
            if (where.isClosed()) {
                throw new RefusedException(AdmissionRefusal.message(where.cluster(), !where.needsPassphrase()));
            }
            throw e;
        }
    }

    /** Injects the faults, or none of them if any of their nodes does not allow faults. */
    final void inject(FoundNodes nodes, Map<Uid, InjectedFault> plan) {
        Map<NodeRef, InjectedFault> faults = new LinkedHashMap<>();
        plan.forEach((uid, fault) -> {
            FaultSurveyReply target = nodes.of(uid);
            if (!target.allowFaults()) {
                throw new RefusedException(target.node().name() + " was started without --allow-faults");
            }
            if (!FoundNodes.isDown(target)) {
                faults.put(target.node(), fault.causedBy(options.as()));
            }
        });
        await(console.call(each -> each.inject(faults)));
    }

    /** Ends the faults of these nodes, and returns the names of those that had any. */
    final List<String> heal(List<FaultSurveyReply> nodes) {
        return NodeNames.distinct(
                await(console.call(each -> each.heal(nodes))),
                nodes.stream().map(FaultSurveyReply::node).toList());
    }
}

package org.gavel.node.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.host.udp.BindAddress;

/**
 * Says on which of this machine's networks a cluster's nodes are. Both lists have the most likely network first.
 *
 * @param own the networks that this machine's nodes use
 * @param others the networks with nodes of other machines
 */
public record ClusterLocation(List<BindAddress> own, List<BindAddress> others) {
    /** A node's answer to a question that was asked on one network. */
    record Answer(BindAddress askedOn, int senderIpv4) {
        /** A machine on two networks hears questions on both, so the sender's address counts for more. */
        BindAddress network(List<BindAddress> networks) {
            return Stream.concat(Stream.of(askedOn), networks.stream())
                    .filter(network -> network.isInSubnet(senderIpv4))
                    .findFirst()
                    .orElse(askedOn);
        }
    }

    static ClusterLocation of(List<BindAddress> networks, List<Answer> answers) {
        List<BindAddress> own = networks.stream()
                .filter(network -> answers.stream().anyMatch(answer -> answer.senderIpv4() == network.ipv4()))
                .toList();
        List<BindAddress> answering = answers.stream()
                .filter(answer -> own.stream().noneMatch(network -> answer.senderIpv4() == network.ipv4()))
                .map(answer -> answer.network(networks))
                .toList();
        return new ClusterLocation(
                own, networks.stream().filter(answering::contains).toList());
    }

    boolean isKnown() {
        return best().isPresent();
    }

    /** Prefers a network with other machines, and among those the one that this machine's nodes use. */
    Optional<BindAddress> best() {
        return Stream.of(own.stream().filter(others::contains), others.stream(), own.stream())
                .flatMap(networks -> networks)
                .findFirst();
    }
}

package org.gavel.node.verification.simulation.campaign;

import java.util.List;

/** Builds a {@link RunSpec}. By default the run has all the faults of its seed, and nothing else. */
public final class RunSpecBuilder {
    private final long seed;
    private final long durationMs;
    private int nodes;
    private int auctions;
    private int clients;
    private List<Integer> faults;
    private int sales;
    private int nodesPerMachine;
    private boolean catalogue;
    private boolean guests;
    private Mode mode = Mode.FAULTS;
    private boolean secured;
    private boolean shared;
    private int wifiLossPercent;

    private RunSpecBuilder(long seed, long durationMs) {
        this.seed = seed;
        this.durationMs = durationMs;
    }

    public static RunSpecBuilder aRun(long seed, long durationMs) {
        return new RunSpecBuilder(seed, durationMs);
    }

    public RunSpecBuilder nodes(int value) {
        nodes = value;
        return this;
    }

    public RunSpecBuilder auctions(int value) {
        auctions = value;
        return this;
    }

    public RunSpecBuilder clients(int value) {
        clients = value;
        return this;
    }

    public RunSpecBuilder faults(List<Integer> value) {
        faults = value;
        return this;
    }

    public RunSpecBuilder sales(int value) {
        sales = value;
        return this;
    }

    public RunSpecBuilder nodesPerMachine(int value) {
        nodesPerMachine = value;
        return this;
    }

    public RunSpecBuilder catalogue(boolean value) {
        catalogue = value;
        return this;
    }

    public RunSpecBuilder guests(boolean value) {
        guests = value;
        return this;
    }

    public RunSpecBuilder mode(Mode value) {
        mode = value;
        return this;
    }

    public RunSpecBuilder secured(boolean value) {
        secured = value;
        return this;
    }

    public RunSpecBuilder shared(boolean value) {
        shared = value;
        return this;
    }

    public RunSpecBuilder wifiLossPercent(int value) {
        wifiLossPercent = value;
        return this;
    }

    public RunSpec build() {
        return new RunSpec(
                seed,
                durationMs,
                nodes,
                auctions,
                clients,
                faults,
                sales,
                nodesPerMachine,
                catalogue,
                guests,
                mode,
                secured,
                shared,
                wifiLossPercent);
    }
}

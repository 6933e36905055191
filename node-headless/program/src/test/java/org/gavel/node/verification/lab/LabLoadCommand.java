package org.gavel.node.verification.lab;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The command {@code lab-load} keeps every core busy until its standard input closes. */
@Command(name = "lab-load", hidden = true, description = "A program that the lab starts to keep all cores busy.")
public final class LabLoadCommand implements Callable<Integer> {
    private final InputStream in;

    public LabLoadCommand(InputStream in) {
        this.in = in;
    }

    @Override
    public Integer call() throws IOException {
        for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
            Thread worker = new Thread(LabLoadCommand::searchPrimes, "load-" + core);
            worker.setDaemon(true);
            worker.start();
        }
        in.transferTo(OutputStream.nullOutputStream());
        return 0;
    }

    private static void searchPrimes() {
        BigInteger prime = BigInteger.TWO.pow(1_024);
        while (!Thread.currentThread().isInterrupted()) {
            prime = prime.nextProbablePrime();
        }
    }
}

package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.gavel.node.catalogue.postgres.TemporaryPostgres;
import org.gavel.testing.Eventually;

/** A PostgreSQL primary and its synchronous standby, each on a machine of its own, and 4 ms apart. */
final class StandbyPair implements AutoCloseable {
    static final int PRIMARY = 2;
    static final int STANDBY = 3;
    static final String URL = "jdbc:postgresql://10.77.0.2,10.77.0.3/postgres?user=gavel";
    private static final int DELAY_MS = 2;

    private final Path programs = TemporaryPostgres.programsOrSkip();
    private final Path folder = Files.createTempDirectory("gavel-standby");
    private final VirtualLan lan;

    StandbyPair(VirtualLan lan) throws IOException {
        this.lan = lan;
        Files.writeString(passwordFile(), TemporaryPostgres.PASSWORD);
        Files.setOwner(
                folder, folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }

    Path passwordFile() {
        return folder.resolve("password.txt");
    }

    /** Both servers commit locally by default, so only Gavel's own setting makes the primary wait for the standby. */
    void start() throws Exception {
        lan.distantMachine(PRIMARY, "10.77.0.2", DELAY_MS);
        lan.distantMachine(STANDBY, "10.77.0.3", DELAY_MS);
        run(PRIMARY, "initdb", "--username=gavel", "--pwfile=" + passwordFile(), "--locale=C.UTF-8", "--no-sync");
        Files.writeString(data(PRIMARY).resolve("pg_hba.conf"), "host all,replication gavel all scram-sha-256\n");
        serve(PRIMARY, " -c synchronous_standby_names=*");
        run(
                STANDBY,
                "pg_basebackup",
                "--host=10.77.0.2",
                "--pgdata=" + data(STANDBY),
                "--write-recovery-conf",
                "--checkpoint=fast",
                "--no-sync");
        serve(STANDBY, "");
        awaitRows(PRIMARY, "SELECT sync_state FROM pg_stat_replication", List.of("sync"));
    }

    private void serve(int machine, String options) throws IOException, InterruptedException {
        String usual = "-c listen_addresses=* -c unix_socket_directories= -c fsync=off -c synchronous_commit=local";
        run(machine, "pg_ctl", "start", "--log=" + folder.resolve(machine + ".log"), "--wait", "-o", usual + options);
    }

    void promote() throws IOException, InterruptedException {
        run(STANDBY, "pg_ctl", "promote", "--wait");
    }

    List<String> rows(int machine, String sql) throws IOException, InterruptedException {
        return run(machine, "psql", "--host=127.0.0.1", "--dbname=postgres", "-AtX", "--command=" + sql)
                .lines()
                .toList();
    }

    void awaitRows(int machine, String sql, List<String> rows) throws Exception {
        Eventually.USUALLY.holds(
                "'" + sql + "' gives " + rows, () -> rows(machine, sql).equals(rows));
    }

    private Path data(int machine) {
        return folder.resolve("data" + machine);
    }

    private String run(int machine, String program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "env", "-i", "--chdir=" + folder));
        command.addAll(List.of("PGUSER=gavel", "PGPASSWORD=" + TemporaryPostgres.PASSWORD, "PGDATA=" + data(machine)));
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        ProcessCluster.Ended ended = lan.start(machine, command).ended();
        assertThat(ended.exitCode()).as("%s: %s", program, ended.err()).isZero();
        return ended.out();
    }

    @Override
    public void close() throws IOException {
        try {
            for (int machine : List.of(PRIMARY, STANDBY)) {
                if (Files.exists(data(machine).resolve("postmaster.pid"))) {
                    run(machine, "pg_ctl", "stop", "--mode=immediate", "--wait");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        PathUtils.deleteDirectory(folder);
    }
}

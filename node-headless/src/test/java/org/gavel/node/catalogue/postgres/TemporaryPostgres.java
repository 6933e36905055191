package org.gavel.node.catalogue.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A PostgreSQL server for tests. It lives in a temporary folder, listens on loopback and asks for a password. */
public final class TemporaryPostgres implements AutoCloseable {
    public static final String PASSWORD = "tulip-anvil-7391";
    private static final Path DEBIAN_VERSIONS = Path.of("/usr/lib/postgresql");
    /** PostgreSQL refuses to run as root. */
    private static final String UNPRIVILEGED_USER = "nobody";

    private final boolean root = System.getProperty("user.name").equals("root");
    private final Thread cleanUp = new Thread(this::destroy, "stop-postgres");
    private final Path programs;
    private final Path folder;
    private final int port;

    private TemporaryPostgres(Path programs) throws IOException {
        this.programs = programs;
        folder = Files.createTempDirectory("gavel-postgres");
        Files.writeString(passwordFile(), PASSWORD + "\n");
        if (root) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(UNPRIVILEGED_USER));
            Files.setOwner(passwordFile(), Files.getOwner(folder));
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
    }

    /** Creates and starts a server without Gavel's tables. The test is skipped if PostgreSQL is not installed. */
    public static TemporaryPostgres start() throws IOException {
        TemporaryPostgres server = new TemporaryPostgres(programsOrSkip());
        Runtime.getRuntime().addShutdownHook(server.cleanUp);
        server.run(
                "initdb",
                "--pgdata=data",
                "--username=gavel",
                "--pwfile=" + server.passwordFile(),
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C.UTF-8",
                "--no-sync");
        server.restart();
        return server;
    }

    /** Returns the folder of PostgreSQL's programs, and skips the test if there is none. */
    public static Path programsOrSkip() throws IOException {
        Optional<Path> programs = findPrograms();
        assumeTrue(programs.isPresent(), "PostgreSQL is not installed in " + DEBIAN_VERSIONS);
        return programs.get();
    }

    private static Optional<Path> findPrograms() throws IOException {
        if (!Files.isDirectory(DEBIAN_VERSIONS)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(DEBIAN_VERSIONS)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .max(Comparator.naturalOrder());
        }
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=gavel";
    }

    public Path passwordFile() {
        return folder.resolve("password.txt");
    }

    public PostgresConnector database() {
        return new PostgresConnector(new DatabaseUrl(url()), PASSWORD);
    }

    /** Returns the running server's main process. */
    public ProcessHandle process() throws IOException {
        String pid = Files.readAllLines(folder.resolve("data/postmaster.pid")).get(0);
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    /** Opens a connection as another program would. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), null, PASSWORD);
    }

    public void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the rows of a query, with a bar between the columns. */
    public List<String> rows(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                List<String> cells = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    cells.add(result.getString(column));
                }
                rows.add(String.join("|", cells));
            }
            return rows;
        }
    }

    /** Removes all tables, views and extensions. */
    public void clear() throws SQLException {
        execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    }

    /** Stops the server as a crash would, without a checkpoint. It does nothing if the server is stopped. */
    public void stop() throws IOException {
        if (Files.exists(folder.resolve("data/postmaster.pid"))) {
            run("pg_ctl", "stop", "--pgdata=data", "--mode=immediate", "--wait");
        }
    }

    /** Stops the server if it runs, starts it on the same port, and waits until it accepts connections. */
    public void restart() throws IOException {
        stop();
        // The machine does not crash in tests, so fsync would only cost time.
        String options = "-p " + port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=off";
        run("pg_ctl", "start", "--pgdata=data", "--log=server.log", "--wait", "-o", options);
    }

    /** Restarts the server as a standby, which only reads. */
    public void restartAsStandby() throws IOException {
        Files.setOwner(Files.createFile(folder.resolve("data/standby.signal")), Files.getOwner(folder));
        run("pg_ctl", "stop", "--pgdata=data", "--mode=fast", "--wait");
        restart();
    }

    /** Starts a process that receives the server's log and confirms it, as a standby of this name does. */
    public Process startReceiver(String name, Path directory) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        programs.resolve("pg_receivewal").toString(),
                        "--synchronous",
                        "--directory=" + directory,
                        "--dbname=host=127.0.0.1 port=" + port + " user=gavel application_name=" + name)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("PGPASSWORD", PASSWORD);
        return builder.start();
    }

    private void run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (root) {
            command.addAll(List.of("setpriv", "--reuid=" + UNPRIVILEGED_USER, "--regid=nogroup", "--clear-groups"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        if (builder.start().onExit().join().exitValue() != 0) {
            Path log = folder.resolve("server.log");
            throw new IOException(program + " failed: " + Files.readString(output)
                    + (Files.exists(log) ? Files.readString(log) : ""));
        }
    }

    private void destroy() {
        try {
            stop();
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        destroy();
    }
}

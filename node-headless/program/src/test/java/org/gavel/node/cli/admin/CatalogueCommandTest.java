package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gavel.node.catalogue.postgres.DatabaseUrl;
import org.gavel.node.catalogue.postgres.TemporaryPostgres;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command {@code catalogue}, and that no command shows the database's password. */
class CatalogueCommandTest {
    private final Program program = new Program();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1/shop?user=gavel&password=tulip",
                "jdbc:postgresql://127.0.0.1/shop?PASSWORD=a&b=tulip",
                "jdbc:postgresql://127.0.0.1/shop?sslpassword=tulip",
                "jdbc:postgresql://gavel:tulip@127.0.0.1/shop",
                "postgres://gavel:a@/tulip@127.0.0.1:5432/shop"
            })
    void shouldRefuseAPasswordInTheUrlWithoutRepeatingIt(String url) {
        assertThat(program.run("catalogue", "init", url)).isEqualTo(2);
        assertThat(program.run("node", "--nodes", "2", "--catalogue", url)).isEqualTo(2);
        assertThat(program.err).hasSize(2).allMatch(line -> line.contains("contains a password"));

        assertThat(program.run("catalogue", url)).isEqualTo(2);
        assertThat(program.run("node", url)).isEqualTo(2);
        assertThat(program.run("status", "--catalogue=" + url)).isEqualTo(2);
        program.environment = Map.of("GAVEL_CONFIG", "none", "GAVEL_CATALOGUE", url, "PGPASSWORD", "tulip");
        assertThat(program.run("config")).isZero();
        assertThat(program.run("config", "--json")).isZero();

        assertThat(program.out).anyMatch(line -> line.contains("GAVEL_CATALOGUE"));
        assertThat(program.out + " " + program.err).doesNotContain("tulip");
    }

    @Test
    void shouldAcceptAUserNameWithAnAtSign() {
        assertThat(new DatabaseUrl("jdbc:postgresql://127.0.0.1:5432/shop?user=gavel@hall").location())
                .isEqualTo("jdbc:postgresql://127.0.0.1:5432/shop");
    }

    @Test
    @Tag("ci")
    void shouldCreateTablesReportRowsAndFreeAClaim() throws Exception {
        try (TemporaryPostgres postgres = TemporaryPostgres.start()) {
            String url = postgres.url();
            program.environment = Map.of("GAVEL_CONFIG", "none", "PGPASSWORD", "mistyped");
            assertThat(program.run("catalogue", "init", url)).isEqualTo(2);
            assertThat(program.err).singleElement().asString().contains("login").doesNotContain("mistyped");

            String file = "--catalogue-password-file=" + postgres.passwordFile();
            assertThat(program.run("catalogue", "check", url, file)).isEqualTo(2);
            assertThat(program.err).last().asString().contains("catalogue init");
            assertThat(run("init", url, file)).contains("created the table gavel_items");

            program.environment = Map.of("GAVEL_CONFIG", "none", "PGPASSWORD", TemporaryPostgres.PASSWORD);
            postgres.execute("INSERT INTO gavel_items VALUES ('lamp', 'Lamp', null, 1), ('pin', ' ', null, 1);"
                    + "INSERT INTO gavel_claims VALUES ('lamp', 'c0ffee', 'lamp-1', 'r1', true)");
            assertThat(run("init", url))
                    .contains(
                            "the table gavel_items exists and was left as it is",
                            "skipped pin: title is blank; enter a title",
                            "available items: 0; invalid rows: 1");
            assertThat(run("claims", url)).last().asString().contains("lamp-1", "c0ffee");
            assertThat(program.run("catalogue", "free", url, "lamp")).isEqualTo(2);
            assertThat(run("free", url, "lamp", "--yes")).containsExactly("freed lamp from the auction lamp-1");
            assertThat(run("check", url, "--json")).last().isEqualTo("{\"available\":1,\"invalidRows\":1}");
            assertThat(program.run("catalogue", "free", url, "lamp", "--yes")).isEqualTo(4);
        }
    }

    @Test
    @Tag("ci")
    void shouldRefuseADatabaseThatCouldNotRecordASale() throws Exception {
        try (TemporaryPostgres postgres = TemporaryPostgres.start()) {
            program.environment = Map.of("GAVEL_CONFIG", "none", "PGPASSWORD", TemporaryPostgres.PASSWORD);
            run("init", postgres.url());
            postgres.execute("CREATE USER reader PASSWORD '" + TemporaryPostgres.PASSWORD
                    + "'; GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader");
            String reader = postgres.url().replace("user=gavel", "user=reader");
            String advice = refusal("check", reader);
            postgres.execute(advice.substring(advice.indexOf("GRANT")));
            run("check", reader);

            postgres.execute("ALTER USER reader SET default_transaction_read_only = on");
            assertThat(refusal("check", reader)).contains("read-only");

            postgres.execute("CREATE DATABASE old ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
            String old = postgres.url().replace("/postgres?", "/old?");
            assertThat(List.of(refusal("init", old), refusal("check", old))).allMatch(line -> line.contains("LATIN1"));

            postgres.restartAsStandby();
            assertThat(refusal("check", postgres.url())).contains("standby");
        }
    }

    private String refusal(String action, String url) {
        assertThat(program.run("catalogue", action, url)).isEqualTo(2);
        return program.err.get(program.err.size() - 1);
    }

    private List<String> run(String... arguments) {
        String[] line = new String[arguments.length + 1];
        line[0] = "catalogue";
        System.arraycopy(arguments, 0, line, 1, arguments.length);
        program.out.clear();
        assertThat(program.run(line)).as("%s", program.err).isZero();
        return program.out;
    }
}

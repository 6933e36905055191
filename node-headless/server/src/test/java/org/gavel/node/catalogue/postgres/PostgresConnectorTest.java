package org.gavel.node.catalogue.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Checks how a failed login is described. */
class PostgresConnectorTest {
    private static final DatabaseUrl URL = new DatabaseUrl("jdbc:postgresql://127.0.0.1/shop?user=gavel");

    @Test
    void shouldSayWhereARefusedPasswordCameFrom() {
        SQLException wrong = new SQLException("FATAL: password authentication failed", "28P01");

        assertThat(new PostgresConnector(URL, null).describe(wrong)).endsWith("the password in .pgpass");
        assertThat(new PostgresConnector(URL, "tulip").describe(wrong))
                .endsWith("the password in --catalogue-password-file or, without that option, in PGPASSWORD");
    }

    @Test
    void shouldTellAMissingPasswordFromAWrongOne() {
        SQLException missing = new SQLException(
                "The server requested SCRAM-based authentication, but no password was provided.", "08004");

        assertThat(new PostgresConnector(URL, null).describe(missing))
                .contains("none was given", "--catalogue-password-file", "PGPASSWORD", ".pgpass");
    }
}

package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Creates the catalogue's tables. */
public final class Schema {
    /** The columns that the items must have. All others are optional. */
    static final List<String> ITEM_COLUMNS = List.of("id", "title", "start_price_cents");

    private static final String ITEMS =
            """
            CREATE TABLE gavel_items (
              id text COLLATE "C" PRIMARY KEY,
              title text NOT NULL,
              description text,
              start_price_cents bigint NOT NULL,
              increment_cents bigint,
              reserve_cents bigint,
              owner text,
              buy_now_cents bigint)""";
    private static final String RESULTS =
            """
            CREATE TABLE gavel_results (
              item_id text COLLATE "C" PRIMARY KEY,
              winner_name text NOT NULL,
              price_cents bigint NOT NULL,
              winner_id text NOT NULL,
              auction_id text NOT NULL,
              cluster_id text NOT NULL,
              request_id text NOT NULL,
              recorded_at timestamptz NOT NULL DEFAULT now())""";
    /** A released claim keeps its row, so that a delayed attempt to take it is refused. So does each revision. */
    private static final String CLAIMS =
            """
            CREATE TABLE gavel_claims (
              item_id text COLLATE "C" NOT NULL,
              cluster_id text NOT NULL,
              auction_id text NOT NULL,
              request_id text NOT NULL,
              held boolean NOT NULL,
              claimed_at timestamptz NOT NULL DEFAULT now(),
              PRIMARY KEY (item_id, cluster_id, auction_id, request_id));
            CREATE UNIQUE INDEX gavel_claims_held ON gavel_claims (item_id) WHERE held""";
    /** Keeps the answers to changes of items, so that a repeated request changes nothing. */
    private static final String REQUESTS =
            """
            CREATE TABLE gavel_requests (
              request_id text PRIMARY KEY,
              answer text NOT NULL,
              answered_at timestamptz NOT NULL DEFAULT now());
            CREATE INDEX gavel_requests_age ON gavel_requests (answered_at)""";

    /** Says what was done about one table. */
    public record Step(String name, boolean view, boolean created) {}

    private Schema() {}

    /** Creates the tables that are missing, and leaves the others as they are. */
    static List<Step> create(Transaction sql) throws SQLException {
        Requirements.checkDatabase(sql);
        Standbys.require(sql);
        sql.lockAll();
        List<Step> steps = new ArrayList<>();
        steps.add(create(sql, "gavel_items", ITEMS));
        steps.add(create(sql, "gavel_results", RESULTS));
        steps.add(create(sql, "gavel_claims", CLAIMS));
        steps.add(create(sql, "gavel_requests", REQUESTS));
        return steps;
    }

    private static Step create(Transaction sql, String name, String definition) throws SQLException {
        List<Boolean> view = sql.query(
                "SELECT relkind IN ('v', 'm') FROM pg_class WHERE oid = to_regclass(?)",
                row -> row.getBoolean(1),
                name);
        if (view.isEmpty()) {
            sql.update(definition);
        }
        return new Step(name, view.contains(true), view.isEmpty());
    }
}

package org.gavel.node.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the Grafana dashboard together with the Prometheus scrape job that the manual prints. */
class DashboardTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern SCRAPE_INTERVAL = Pattern.compile("scrape_interval: (\\d+)s");
    private static final int PROMETHEUS_DEFAULT_INTERVAL_S = 60;
    /** Grafana assumes this scrape interval unless the data source is given another. */
    private static final int GRAFANA_ASSUMED_INTERVAL_S = 15;
    /** {@code $__rate_interval} is at least four of the scrape intervals that Grafana assumes. */
    private static final int SCRAPES_PER_RATE = 4;

    @Test
    void shouldScrapeOftenEnoughForEveryRateOfTheDashboard() throws IOException {
        List<String> ranges = panels().stream()
                .flatMap(DashboardTest::queries)
                .flatMap(query ->
                        Pattern.compile("\\[(.*?)]").matcher(expression(query)).results())
                .map(range -> range.group(1))
                .toList();
        assertThat(ranges).containsOnly("$__rate_interval");
        int shortestRangeS = SCRAPES_PER_RATE * GRAFANA_ASSUMED_INTERVAL_S;

        assertThat(documentedIntervalsS()).isNotEmpty().allSatisfy(intervalS -> {
            assertThat(shortestRangeS / intervalS).as("samples in a rate").isGreaterThanOrEqualTo(SCRAPES_PER_RATE);
        });
    }

    /** A range that is reduced to its last value keeps showing that value after all nodes have stopped. */
    @Test
    void shouldShowSingleValuesOfThePresentOnly() throws IOException {
        assertThat(singleValuePanels().stream().flatMap(DashboardTest::queries))
                .isNotEmpty()
                .allSatisfy(query -> {
                    assertThat(String.valueOf(query.get("instant")))
                            .as(expression(query))
                            .isEqualTo("true");
                    assertThat(String.valueOf(query.get("range")))
                            .as(expression(query))
                            .isEqualTo("false");
                });
    }

    /** Grafana paints a missing value in the colour of the lowest threshold. */
    @Test
    void shouldNotPaintAMissingValueGreen() throws IOException {
        assertThat(singleValuePanels()).isNotEmpty().allSatisfy(panel -> {
            JsonObject defaults = panel.getAsJsonObject("fieldConfig").getAsJsonObject("defaults");
            JsonElement lowest = defaults.getAsJsonObject("thresholds")
                    .getAsJsonArray("steps")
                    .get(0);
            assertThat(lowest.getAsJsonObject().get("color").getAsString())
                    .as(panel.get("title").getAsString())
                    .isNotEqualTo("green");
        });
    }

    /** Returns the interval of each scrape job in the manual, on whichever page it is. */
    private static List<Integer> documentedIntervalsS() throws IOException {
        List<Integer> intervals = new ArrayList<>();
        for (Path page : files(".md")) {
            String[] jobs = Files.readString(page).split("job_name:");
            for (int i = 1; i < jobs.length; i++) {
                Matcher interval = SCRAPE_INTERVAL.matcher(jobs[i].split("\\R\\R")[0]);
                intervals.add(interval.find() ? Integer.parseInt(interval.group(1)) : PROMETHEUS_DEFAULT_INTERVAL_S);
            }
        }
        return intervals;
    }

    private static List<Path> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(DOCS)) {
            return all.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    private static List<JsonObject> panels() throws IOException {
        String dashboard = Files.readString(files("grafana.json").get(0));
        return objects(JsonParser.parseString(dashboard).getAsJsonObject(), "panels")
                .toList();
    }

    private static List<JsonObject> singleValuePanels() throws IOException {
        return panels().stream()
                .filter(panel -> panel.getAsJsonObject("options").has("reduceOptions"))
                .toList();
    }

    private static Stream<JsonObject> queries(JsonObject panel) {
        return objects(panel, "targets");
    }

    private static String expression(JsonObject query) {
        return query.get("expr").getAsString();
    }

    private static Stream<JsonObject> objects(JsonObject parent, String array) {
        return parent.getAsJsonArray(array).asList().stream().map(JsonElement::getAsJsonObject);
    }
}

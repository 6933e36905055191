package org.gavel.node.verification.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The full search by hand, see docs/internals/testing.md.
 *
 * <p>Four mutations are omitted, because another rule makes them harmless:
 *
 * <p>A node becomes a voter before it has the log. It cannot acknowledge past a gap.
 *
 * <p>Configuration changes overlap. Promises are collected in all configurations.
 *
 * <p>Fragments are joined unchecked. A link delivers them in order.
 *
 * <p>Hop numbers restart with the process. Each view resets them.
 */
class PlantedBugSearchTest {
    @Test
    @EnabledIfSystemProperty(named = "gavel.planted.seeds", matches = "\\d+")
    void shouldCatchEveryPlantedBugFromTheFirstSeedOn() throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(System.getProperty("gavel.planted.seeds")));
        String bugs = System.getProperty("gavel.planted.bugs", "");
        if (!bugs.isEmpty()) {
            arguments.addAll(List.of(bugs.split(",")));
        }
        PlantedBugSearch.main(arguments.toArray(String[]::new));
        assertThat(PlantedBugTable.seeds().keySet()).containsAll(PlantedBug.all().stream().map(PlantedBug::name).toList());
    }
}

package org.gavel.protocol.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Tests the order of the web nodes' addresses, which decides what printed codes lead to. */
class WebDirectoryTest {
    @Test
    void shouldOrderAddressesByNumberWhicheverNodeStartedFirst() {
        List<String> urls = List.of(
                "http://10.0.0.9:900",
                "http://10.0.0.9:8080",
                "http://10.0.0.10:80",
                "http://192.168.1.2:80",
                "http://[fd00:0:0:0:0:0:0:a]:80",
                "http://[fd00:0:0:0:0:0:0:10]:80",
                "http://127.0.0.1:80",
                "http://[0:0:0:0:0:0:0:1]:80");
        List<WebAddress> addresses = new ArrayList<>();
        urls.forEach(url -> addresses.add(new WebAddress(new Uid(addresses.size() + 1), 1, url)));
        for (int seed = 0; seed < 10; seed++) {
            Collections.shuffle(addresses, new Random(seed));
            assertThat(WebDirectories.of("", List.of(), List.of(), addresses).urls())
                    .isEqualTo(urls);
        }
    }
}

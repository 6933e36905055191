package org.gavel.node.client.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the form of the links that the bidding page reads. */
class WebLinksTest {
    private static final String URL = "http://192.168.1.20:8080";

    @Test
    void shouldPutOnlyTheGivenPartsAfterTheHash() {
        assertThat(new WebLinks(URL, "").event()).isEqualTo(URL + "/");
        assertThat(new WebLinks(URL, "").sale("fair-1")).isEqualTo(URL + "/#sale=fair-1");
        assertThat(new WebLinks(URL, "C0DE").signIn("a-b_c")).isEqualTo(URL + "/#join=C0DE&token=a-b_c");
    }

    @Test
    void shouldPercentEncodeALotsNumber() {
        assertThat(new WebLinks(URL, "C0DE").lot("fair-1", "1 +&\u00e4"))
                .isEqualTo(URL + "/#sale=fair-1&lot=1%20%2B%26%C3%A4&join=C0DE");
    }

    @Test
    void shouldRecogniseAnAddressThatNoPhoneCanReach() {
        assertThat(new WebLinks("http://127.0.0.1:80", "").isLoopback()).isTrue();
        assertThat(new WebLinks("http://[::1]:80", "").isLoopback()).isTrue();
        assertThat(new WebLinks(URL, "").isLoopback()).isFalse();
    }
}

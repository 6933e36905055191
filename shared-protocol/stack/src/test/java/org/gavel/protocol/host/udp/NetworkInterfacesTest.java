package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tells the adapters of VPNs from those that reach the LAN. */
class NetworkInterfacesTest {
    @ParameterizedTest
    @CsvSource({
        "32, true, corp0, true",
        "24, false, corp0, true",
        "24, true, Cloudflare WARP Interface Tunnel, true",
        "30, true, ExpressVPN TAP Adapter, true",
        "24, true, TAP-Windows Adapter V9, true",
        "24, true, Intel(R) Wi-Fi 6 AX201 160MHz, false",
        "30, true, eth0, false"
    })
    void shouldRecogniseATunnel(int prefixLength, boolean hasHardwareAddress, String name, boolean tunnel) {
        assertThat(NetworkInterfaces.isTunnel(prefixLength, hasHardwareAddress, name))
                .isEqualTo(tunnel);
    }
}

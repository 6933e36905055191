package org.gavel.protocol.host.udp;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Marks a test of crash hints, which need the system to report that a peer's port is closed. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@DisabledIfEnvironmentVariable(
        named = "WINECONFIGDIR",
        matches = ".*",
        disabledReason = "Wine reports a closed UDP port as WSAECONNREFUSED, where Windows gives WSAECONNRESET")
@interface NeedsPortUnreachable {}

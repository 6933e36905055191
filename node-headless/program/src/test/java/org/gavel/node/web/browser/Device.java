package org.gavel.node.web.browser;

import java.util.Map;

/**
 * Describes the phone that the browser imitates.
 *
 * @param environment further environment variables for the browser
 */
record Device(int width, int height, Map<String, String> environment) {
    static final Device USUAL = new Device(390, 844, Map.of());
    static final Device SMALLEST = new Device(320, 568, Map.of());
}

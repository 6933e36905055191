/**
 * Holds the routes and event streams of the HTTP API, which {@code openapi.json} describes, and serves the page's
 * files. Every response is built field by field in {@code Responses}, so that no secret can reach a guest by accident.
 */
package org.gavel.node.web.api;

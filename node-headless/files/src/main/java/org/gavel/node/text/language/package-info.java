/**
 * The catalogue of everything that guests read, with one file for each language in the format i18next JSON v4. Keys
 * that begin with {@code print.} or {@code projector.} are used by Java only, and phones do not load them.
 */
package org.gavel.node.text.language;

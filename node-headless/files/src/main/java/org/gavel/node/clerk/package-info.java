/**
 * Reads the lines that a clerk types, and holds a clerk's question until it is answered. The terminal and the desktop
 * app share it.
 */
package org.gavel.node.clerk;

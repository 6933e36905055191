/** Holds what the demo and the benchmark share. */
package org.gavel.node.tools;

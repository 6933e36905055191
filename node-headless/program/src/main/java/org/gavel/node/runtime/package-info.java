/**
 * Runs a server node as an operating-system process. {@link org.gavel.node.runtime.NodeProcess} connects the
 * deterministic server to real sockets, a data folder and metrics. It knows nothing of the command line.
 */
package org.gavel.node.runtime;

/**
 * Runs nodes as child processes. {@link org.gavel.node.runtime.supervisor.NodeSupervisor} keeps a machine's nodes
 * running by a {@link org.gavel.node.runtime.supervisor.RestartPolicy}. Demos and benchmarks kill and start nodes
 * themselves, and hold them in {@link org.gavel.node.runtime.supervisor.NodeProcesses}.
 *
 * <p>A node exits when its standard input closes, so none outlives its parent, even if that is killed. The tests are
 * {@code NodeSupervisorTest}, {@code NodeLaunchTest} and, with real nodes, those in {@code org.gavel.node.process}.
 */
package org.gavel.node.runtime.supervisor;

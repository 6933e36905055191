/** Simulates what a class does with its laptops on Wi-Fi, and scores how quickly and cheaply the cluster recovers. */
package org.gavel.node.verification.simulation.classroom;

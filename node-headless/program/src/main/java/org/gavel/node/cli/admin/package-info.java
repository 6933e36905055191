/** Contains the commands that run, inspect, secure and repair a cluster, and those that inject faults. */
package org.gavel.node.cli.admin;

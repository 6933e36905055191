/** The owned names and the operators' commands of the ring's state. */
package org.gavel.node.server.state.access;

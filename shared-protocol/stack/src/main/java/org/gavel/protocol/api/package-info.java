/**
 * The entry point of the stack. A program implements {@link org.gavel.protocol.api.Replicated}, and runs a
 * {@link org.gavel.protocol.api.RingMember} in each process. The stack's README has an example.
 */
package org.gavel.protocol.api;

package org.gavel.protocol.trace;

import org.gavel.protocol.wire.Worded;

/** The part of a node that reports a {@link TraceEvent}: a {@link TraceProtocol}, or one of the application's own. */
public interface TraceSource extends Worded {}

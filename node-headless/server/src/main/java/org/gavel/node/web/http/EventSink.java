package org.gavel.node.web.http;

/** Is one client's open event stream. It takes one event at a time and never blocks. */
public interface EventSink {
    /** Returns whether the client has taken the last event, so that the next one can be sent. */
    boolean isReady();

    /** Begins to send an event. The sink must be ready. */
    void send(Event event);

    /** Sets what is called, on any thread, when the sink has become ready after a wait, or has been closed. */
    void onChange(Runnable listener);

    boolean isClosed();

    /** Ends the stream, in good order if the sink is ready. */
    void close();
}

package org.gavel.node.web.http;

import java.io.EOFException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32;
import org.eclipse.jetty.io.QuietException;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;

/** Writes server-sent events to one response. Only one thread at a time may send or close. */
final class EventResponse implements EventSink {
    private final Response response;
    private final Callback completion;
    private final OpenConnections.Client client;
    private final SendBudget budget;
    /** Is null unless the stream is compressed. */
    private final CRC32 checksum;

    private final AtomicBoolean closed = new AtomicBoolean();
    private long plainBytes;
    private volatile boolean writing = true;
    private volatile Thread sender;
    private volatile Runnable listener = () -> {};

    /** Ends a stream whose client is gone or too slow, which is not worth a line in the log. */
    private static final class Abandoned extends EOFException implements QuietException {}

    EventResponse(
            Response response, Callback completion, OpenConnections.Client client, SendBudget budget, boolean gzip) {
        this.response = response;
        this.completion = completion;
        this.client = client;
        this.budget = budget;
        checksum = gzip ? new CRC32() : null;
    }

    /** Sends the response's head. The sink is not ready before that. */
    void open() {
        write(checksum == null ? new byte[0] : Gzip.header());
    }

    @Override
    public boolean isReady() {
        return !writing && !closed.get();
    }

    @Override
    public void send(Event event) {
        byte[] bytes = checksum == null ? event.plain() : event.compressed();
        if (checksum != null) {
            checksum.update(event.plain());
            plainBytes += event.plain().length;
        }
        sender = Thread.currentThread();
        write(bytes);
        sender = null;
    }

    private void write(byte[] bytes) {
        writing = true;
        client.onWriting();
        budget.hold(bytes, client);
        Runnable written = () -> {
            budget.release(bytes, client);
            client.onWritten();
            writing = false;
            // A write that completes at once needs no signal, because the sender asks isReady() next.
            if (sender != Thread.currentThread()) {
                listener.run();
            }
        };
        response.write(
                false, ByteBuffer.wrap(bytes), Callback.from(Invocable.InvocationType.NON_BLOCKING, written, cause -> {
                    budget.release(bytes, client);
                    abandon();
                }));
    }

    @Override
    public void onChange(Runnable newListener) {
        listener = newListener;
    }

    @Override
    public boolean isClosed() {
        return closed.get();
    }

    @Override
    public void close() {
        if (writing) {
            client.disconnect();
        } else if (closed.compareAndSet(false, true)) {
            byte[] last = checksum == null ? new byte[0] : Gzip.trailer(checksum, plainBytes);
            client.onWriting();
            response.write(true, ByteBuffer.wrap(last), completion);
        }
    }

    private void abandon() {
        if (closed.compareAndSet(false, true)) {
            completion.failed(new Abandoned());
            listener.run();
        }
    }
}

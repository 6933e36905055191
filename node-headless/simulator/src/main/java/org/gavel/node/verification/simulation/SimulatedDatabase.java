package org.gavel.node.verification.simulation;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.host.Host;

/**
 * An external catalogue in a {@link World}. It can be down, and it can be unreliable: then calls are slow, answers get
 * lost, and some calls take effect long after they timed out or their node crashed.
 */
public final class SimulatedDatabase {
    /** An unreliable database runs a call at most this long after it was made. */
    public static final long LATE_MS_MAX = 15_000;

    private static final long QUICK_MS_MAX = 5;
    private static final long SLOW_MS_MAX = 1_200;

    /** What happens to one call. */
    public enum Fate {
        QUICK,
        SLOW,
        /** The call takes effect, but its answer never arrives. */
        ANSWER_LOST,
        /** The call times out first, and takes effect afterwards. */
        LATE
    }

    private final World world;
    private final SplittableRandom random;
    private final MemoryItemStore tables = new MemoryItemStore();
    private Consumer<Fate> observer = fate -> {};
    private List<Fate> fates = List.of(Fate.QUICK);
    private boolean down;

    /** Creates a database with these items. */
    public SimulatedDatabase(World world, long seed, List<Item> items) {
        this.world = world;
        random = new SplittableRandom(seed);
        items.forEach(item -> tables.add(item, ""));
    }

    /** Gives direct access, as another program on the same database has it. */
    public MemoryItemStore tables() {
        return tables;
    }

    /** Stops or restarts the database. It keeps its tables. */
    public void setDown(boolean down) {
        this.down = down;
    }

    /** Gives each further call one of these fates at random. */
    public void setFates(Fate... fates) {
        this.fates = List.of(fates);
    }

    /** Reports the fate of each call that reaches the database. */
    public void observe(Consumer<Fate> observer) {
        this.observer = observer;
    }

    /** Returns the way from one node to this database, for {@link World#connect}. */
    public StoreExecutor executor(Host host) {
        return new StoreExecutor() {
            @Override
            public String location() {
                return "the simulated database";
            }

            @Override
            public <T> void submit(Call<T> call, Consumer<T> onAnswer, Consumer<String> onFailure) {
                Fate fate = fates.get(random.nextInt(fates.size()));
                Reply reply = new Reply(host);
                reply.in(TIMEOUT_MS, () -> onFailure.accept("no answer in time"));
                world.in(delayMs(fate), () -> {
                    try {
                        T answer = run(call, fate);
                        if (fate != Fate.ANSWER_LOST) {
                            reply.in(delayMs(fate), () -> onAnswer.accept(answer));
                        }
                    } catch (StoreException e) {
                        reply.in(1, () -> onFailure.accept(e.getMessage()));
                    }
                });
            }
        };
    }

    private <T> T run(StoreExecutor.Call<T> call, Fate fate) throws StoreException {
        if (down) {
            throw new StoreException("the connection was refused");
        }
        observer.accept(fate);
        return call.run(tables);
    }

    private long delayMs(Fate fate) {
        return switch (fate) {
            case QUICK, ANSWER_LOST -> random.nextLong(1, QUICK_MS_MAX);
            case SLOW -> random.nextLong(1, SLOW_MS_MAX);
            case LATE -> random.nextLong(StoreExecutor.TIMEOUT_MS, LATE_MS_MAX);
        };
    }

    /** Delivers whichever comes first of a call's answer, failure and timeout. */
    private static final class Reply {
        private final Host host;
        private boolean delivered;

        Reply(Host host) {
            this.host = host;
        }

        void in(long delayMs, Runnable callback) {
            host.schedule(delayMs, () -> {
                if (!delivered) {
                    delivered = true;
                    callback.run();
                }
            });
        }
    }
}

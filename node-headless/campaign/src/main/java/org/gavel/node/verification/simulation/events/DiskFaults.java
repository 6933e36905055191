package org.gavel.node.verification.simulation.events;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.simulation.DiskImage;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;

/**
 * Damages, rolls back and clones the data folders of an event. Where {@code FolderCheck} would notice that, this class
 * does what a starting node then does. A table test on real folders shows that it notices.
 */
final class DiskFaults {
    private static final long CLONE_MS_MAX = 20_000;

    /**
     * A computer's folder at an earlier time, and how many changes of voters had been made by then, or -1 during one.
     */
    private record Backup(Uid node, DiskImage disk, int changes) {}

    private final Venue venue;
    private final World world;
    private final Map<SimulatedComputer, Backup> backups = new HashMap<>();
    private int clones;

    DiskFaults(Venue venue) {
        this.venue = venue;
        world = venue.world();
    }

    /** Cuts the power and destroys one file. The logs are numbered around from 0, and {@code node.log} follows them. */
    void damage(SimulatedComputer computer, int number) {
        damage(computer, number, -1);
    }

    /** Does the same, but leaves this many entries of a log readable, unless that is negative. */
    void damage(SimulatedComputer computer, int number, int readableEntries) {
        computer.cutPower();
        SimulatedHost host = computer.node().host();
        List<Long> groups = host.storedGroups().stream().sorted().toList();
        int file = Math.floorMod(number, groups.size() + 1);
        venue.losses().destroying(() -> {
            if (file == groups.size()) {
                host.damageFacts();
            } else {
                if (readableEntries < 0) {
                    host.loseLog(groups.get(file));
                } else {
                    host.damageLog(groups.get(file), readableEntries);
                }
                StoredDoubt.raise(host.diskContents(), false, () -> {});
            }
        });
        world.network()
                .note(computer + " has lost " + (file < groups.size() ? "log " + groups.get(file) : "its facts"));
        computer.markAsDamaged();
    }

    /** Cuts the power and destroys {@code node.json}, or the whole folder. */
    void loseIdentity(SimulatedComputer computer, boolean wipes, SplittableRandom random) {
        computer.cutPower();
        SimulatedHost host = computer.node().host();
        venue.losses().destroying(() -> {
            host.damageFacts();
            if (wipes) {
                host.diskContents().deleteSetAside();
            }
        });
        world.network().note(computer + (wipes ? " is wiped" : " has lost its identity"));
        computer.loseIdentity(random);
        computer.markAsDamaged();
    }

    void backUp(SimulatedComputer computer) {
        backups.put(
                computer,
                new Backup(
                        computer.node().uid(),
                        computer.node().host().copyDisk(),
                        venue.electorate().isChanging()
                                ? -1
                                : venue.electorate().changes()));
    }

    boolean hasBackup(SimulatedComputer computer) {
        return backups.containsKey(computer) && computer.usesNode(backups.get(computer).node);
    }

    /**
     * Puts the backup back on a computer that is off.
     *
     * @param detected whether the node notices, and is started with {@code --moved}
     */
    void restore(SimulatedComputer computer, boolean detected) {
        Backup backup = backups.get(computer);
        // Even a backup that is known as one can win, if it has other voters, or if other copies are outdated too.
        if (!detected
                || venue.electorate().isChanging()
                || backup.changes != venue.electorate().changes()) {
            world.allowTwoHistories();
            venue.electorate().onRecovery();
        }
        SimulatedHost host = computer.node().host();
        venue.losses().destroying(() -> host.restoreDisk(backup.disk));
        if (detected) {
            StoredDoubt.raise(host.diskContents(), true, () -> {});
        }
        venue.invariants().onRolledBack(backup.node);
        world.network().note(computer + " is rolled back" + (detected ? "" : " unnoticed"));
        computer.markAsDamaged();
    }

    /** Runs a clone of a computer for a while. The original may be off for a part of that time. */
    void runClone(SimulatedComputer original, SplittableRandom random) {
        world.allowTwoHistories();
        original.setCloned(true);
        String machine = "clone-" + ++clones;
        world.nameComputer(machine, original.id());
        DiskImage disk = original.node().host().copyDisk();
        boolean isReplaced = random.nextBoolean();
        if (isReplaced) {
            original.cutPower();
        }
        world.network().note(original + " is cloned");
        SimulatedNode clone = world.startCopy(original.node(), disk, machine);
        world.run(1 + random.nextLong(CLONE_MS_MAX));
        if (original.canResume() && random.nextBoolean()) {
            venue.invariants().onRolledBack(clone.uid());
            original.switchOn();
            world.run(1 + random.nextLong(CLONE_MS_MAX));
        }
        if (clone.isAlive()) {
            clone.powerOff();
        }
        venue.destroy(machine);
        venue.invariants().onRolledBack(clone.uid());
        original.setCloned(false);
    }
}

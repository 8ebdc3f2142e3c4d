package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.quarkiverse.raftconfig.cluster.disk.mapdb.Workload.Found;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.StorageId;

/**
 * A disk returns zeros for whole blocks, at each place of each file. A start then has every acknowledged write, or is refused
 * and changes nothing. Only the last commits can be lost unnoticed, and only if the mark does not count them.
 */
class ZeroedBlocksTest {
    private static final int JOURNAL_SECTORS = 64;
    private static final int WORKLOADS = Integer.getInteger("raft.store.zeroed-workloads", 8);
    /** So many commits had not reached the mark on the disk when the power went off. */
    private static final int UNMARKED_COMMITS = 3;
    private static final Executor NEVER = task -> {
    };

    /** How the store was left before the disk lost the blocks. */
    enum End {
        /** The same on the disk as an orderly stop. */
        KILL,
        /** In the middle of a commit. */
        POWER_CUT,
        /** By a version that writes no mark. */
        EARLIER_VERSION
    }

    private int whole;
    private int refused;
    private int unnoticed;

    @AfterEach
    void printFigures() {
        System.out.printf("zeroed blocks: whole %d, refused %d, last commits lost unnoticed %d%n", whole, refused, unnoticed);
    }

    @ParameterizedTest
    @EnumSource
    void noBlockIsLostUnnoticedThatTheMarkCounts(End end) throws IOException {
        // given a store that has only its first image, and one with snapshots and an image that is overdue
        zeroEverywhere(end, 1, 8, 4096);
        zeroEverywhere(end, 2, 60, 4096);

        // then each result has occurred
        assertThat(whole).isPositive();
        assertThat(refused).isPositive();
        assertThat(unnoticed > 0).isEqualTo(end != End.KILL);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("core")
    void theSameHoldsForMoreStoresAndSizes(End end) throws IOException {
        for (int seed = 1; seed <= WORKLOADS; seed++) {
            zeroEverywhere(end, seed, 5 + 15 * (seed % 8), JournalSector.BYTES, 4096, 16_384);
        }
        assertThat(unnoticed > 0).isEqualTo(end != End.KILL);
    }

    private void zeroEverywhere(End end, int seed, int steps, int... blockSizes) throws IOException {
        Left left = write(end, seed, steps);
        for (String file : left.disk.list()) {
            int length = left.disk.content(file).length;
            for (int size : blockSizes) {
                for (int at = 0; at < length; at += size) {
                    zero(left, file, at, Math.min(length, at + size));
                    if (at + size < length) {
                        zero(left, file, at, length);
                    }
                }
            }
        }
    }

    /** @param unmarked the states to which a start may fall back unnoticed */
    private record Left(FaultyDisk disk, Workload workload, List<Found> unmarked) {
    }

    private static Left write(End end, int seed, int steps) throws IOException {
        var disk = new FaultyDisk(new SplittableRandom(seed));
        var workload = new Workload(new SplittableRandom(seed));
        var store = open(disk, seed % 2 == 0 ? NEVER : Runnable::run);
        List<Found> states = new ArrayList<>(List.of(workload.acknowledged()));
        for (int i = 0; i < steps; i++) {
            workload.step(store);
            states.add(workload.acknowledged());
        }
        if (end == End.KILL) {
            return new Left(disk, workload, List.of());
        } else if (end == End.EARLIER_VERSION) {
            disk.delete(CommitMark.FILE);
            return new Left(disk, workload, states);
        }
        byte[] mark = disk.content(CommitMark.FILE);
        List<Found> unmarked = new ArrayList<>();
        for (int i = 0; i < UNMARKED_COMMITS; i++) {
            unmarked.add(workload.acknowledged());
            workload.smallStep(store);
        }
        disk.cutPowerAt(1);
        assertThatThrownBy(() -> workload.smallStep(store)).isInstanceOf(FaultyDisk.PowerCut.class);
        FaultyDisk after = disk.afterPowerCut();
        after.setContent(CommitMark.FILE, mark);
        return new Left(after, workload, unmarked);
    }

    private void zero(Left left, String file, int from, int to) throws IOException {
        byte[] content = left.disk.content(file);
        if (Arrays.equals(content, from, to, new byte[to - from], 0, to - from)) {
            return;
        }
        Arrays.fill(content, from, to, (byte) 0);
        FaultyDisk damaged = left.disk.copy();
        damaged.setContent(file, content);
        Map<String, Bytes> before = damaged.lastingFiles();
        String what = "zeros from " + from + " to " + to + " of " + file;

        try (var store = open(damaged, NEVER)) {
            Found found = Found.in(store);
            assertThat(Workload.snapshotIsWhole(store, found)).as(what).isTrue();
            if (left.workload.allows(found)) {
                whole++;
            } else {
                assertThat(left.unmarked.contains(found)).as("%s lose only commits that are not marked", what).isTrue();
                assertThat(file).as(what).startsWith("journal");
                unnoticed++;
            }
        } catch (StoreDamagedException e) {
            assertThat(damaged.lastingFiles().equals(before)).as("after %s, the refused start changes nothing", what).isTrue();
            assertThat(damaged.openFiles()).as(what).isZero();
            refused++;
        }
    }

    private static MapDbRaftStore open(FaultyDisk disk, Executor fileThread) throws IOException {
        return MapDbRaftStore.open(disk, JOURNAL_SECTORS, null, () -> RaftStoreContract.NODE, () -> new StorageId(1, 2),
                fileThread);
    }
}

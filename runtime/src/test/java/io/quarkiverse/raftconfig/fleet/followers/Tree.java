package io.quarkiverse.raftconfig.fleet.followers;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowSettings;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** Three members and their followers, in one thread and virtual time. The same seed gives the same run. */
final class Tree {
    /** Of the applications on the followers. */
    static final List<ApplicationBuild> BUILDS = List.of(new ApplicationBuild("orders", "1"),
            new ApplicationBuild("orders", "2"), new ApplicationBuild("shop", "1"));

    final VirtualTime time = new VirtualTime();
    final long seed;
    final Options options;
    final Random random;
    /** For the followers. */
    final RandomGenerator generator;
    final Truth truth;
    final Checks checks = new Checks(this);
    /** Since a test has last replaced it. */
    Traffic traffic = new Traffic();
    final List<Member> members = new ArrayList<>();
    final List<Follower> followers = new ArrayList<>();
    final SortedMap<String, Long> counts = new TreeMap<>();
    Member leader;
    /** Null unless some followers have tokens for one application. */
    private final @Nullable Holders holders;
    private boolean isFaulty;
    /** Whether the members that a recovery has left behind go on as if nothing had happened. */
    boolean isFormerClusterAlive;
    /** Whether a member has another address after each start, and none while it is down. */
    boolean areMembersPods;
    /** Whether the faults include restored volumes and silently dropped links, instead of new clusters. */
    boolean restoresVolumes;
    Costs costs = Costs.NONE;

    /** The CPU time that a source needs for a TLS handshake, and to accept a follower. */
    record Costs(long handshakeMicros, long followMicros) {
        static final Costs NONE = new Costs(0, 0);
        static final Costs MEASURED = new Costs(8_000, 1_300);
    }

    /**
     * @param serving so many of the followers serve others
     * @param followersMax how many a follower serves
     * @param moveMillis the mean time after which a follower moves to another source
     */
    record Options(int followers, int serving, int followersMax, int followersOfMember, long moveMillis) {
    }

    Tree(long seed, Options options) {
        this(seed, options, tree -> null);
    }

    /** @param holdersOf returns null if no follower has a token for one application */
    Tree(long seed, Options options, Function<Tree, @Nullable Holders> holdersOf) {
        this.seed = seed;
        this.options = options;
        this.random = new Random(seed);
        this.generator = new SplittableRandom(seed);
        this.truth = new Truth(random);
        this.holders = holdersOf.apply(this);
        for (String name : List.of("a", "b", "c")) {
            members.add(new Member(this, name));
        }
        leader = members.getFirst();
        List<String> addresses = new ArrayList<>(List.of("members", "members"));
        if (options.followers < 1_000 && options.serving > 0) {
            // Followers that know each other, which is what rings are made of.
            addresses.add("followers");
        }
        for (int i = 0; i < options.followers; i++) {
            String address = i < options.serving ? "f" + i : null;
            TokenScope scope = holders != null && address == null ? holders.scopeOf(i) : null;
            followers.add(new Follower(this, new FollowSettings(addresses, address, 10_000, options.moveMillis / 2,
                    options.moveMillis * 3 / 2), address == null ? 0 : options.followersMax,
                    scope == null ? BUILDS.get(i % BUILDS.size()) : holders().buildOf(i, scope), scope));
        }
        every(1_000, () -> members.forEach(Member::publish));
        every(1_000, () -> followers.forEach(checks::leavesWhoIsCutOff));
        every(500, () -> {
            members.forEach(Node::tick);
            followers.subList(0, options.serving).forEach(Node::tick);
        });
    }

    Holders holders() {
        return Objects.requireNonNull(holders);
    }

    boolean isFaulty() {
        return isFaulty;
    }

    FeedProtocol newFeedProtocol(String address, int followersMax) {
        return new FeedProtocol(followersMax, holders == null ? null : holders.authorityOf(address));
    }

    long now() {
        return time.nowMillis();
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    long latencyMicros() {
        return 19_000L + random.nextInt(2_000);
    }

    void every(long millis, Runnable task) {
        time.schedule(millis * 1000, () -> {
            task.run();
            every(millis, task);
        });
    }

    /** As DNS: a name may have several addresses. */
    @Nullable
    Node resolve(String address) {
        return switch (address) {
            case "members" -> anyRunning(members);
            case "followers" -> followers.get(random.nextInt(options.serving));
            default -> address.startsWith("f") ? followers.get(Integer.parseInt(address.substring(1)))
                    : members.stream().filter(it -> it.numericAddress().equals(address)).findFirst().orElse(null);
        };
    }

    /** All addresses of a name. */
    Stream<String> resolveAll(String address) {
        return switch (address) {
            case "members" -> members.stream().filter(it -> it.isUp || !areMembersPods).map(Node::numericAddress);
            case "followers" -> followers.stream().limit(options.serving).map(Node::numericAddress);
            default -> Stream.of(address);
        };
    }

    /** As the real transport, which tries all addresses of a name. */
    private @Nullable Node anyRunning(List<Member> nodes) {
        List<Member> running = nodes.stream().filter(it -> it.isUp && !it.isStopping).toList();
        return running.isEmpty() ? null : running.get(random.nextInt(running.size()));
    }

    /** Some connections are slow, while there are faults. */
    void slowDown(Link link) {
        if (isFaulty && random.nextInt(20) == 0) {
            link.bytesPerMilli = 1;
        }
    }

    void change() {
        if (holders == null) {
            truth.change(now());
        } else {
            holders.change();
        }
        checks.latencies.committed(truth.living().newest().revision(), now());
        committed();
    }

    void committed() {
        members.forEach(Member::committed);
    }

    void lead(Member next) {
        leader = next;
    }

    /** Changes and faults for {@code millis}. */
    void runFaulty(long millis) {
        isFaulty = true;
        costs = Costs.MEASURED;
        for (long end = now() + millis; now() < end;) {
            time.passMillis(1 + random.nextInt(200));
            if (random.nextInt(2) == 0) {
                change();
            }
            Follower anyone = followers.get(random.nextInt(followers.size()));
            if (random.nextInt(10) == 0 && anyone.isUp) {
                checks.write(anyone);
            } else if (random.nextInt(10) == 0 && anyone.isUp) {
                checks.read(anyone);
            }
            if (random.nextInt(10) == 0) {
                checks.askApplication(members.get(random.nextInt(members.size())), BUILDS.get(random.nextInt(BUILDS.size())));
            }
            fault();
        }
    }

    private void fault() {
        Member member = members.get(random.nextInt(members.size()));
        Follower follower = followers.get(random.nextInt(random.nextBoolean() ? options.serving : followers.size()));
        switch (random.nextInt(100)) {
            case 0, 1 -> toggle(follower);
            case 2 -> follower.isCut = !follower.isCut;
            case 3 -> member.isCut = !member.isCut;
            case 4 -> member.lagMillis = random.nextBoolean() ? 2 : 3_000;
            case 5 -> lead(member);
            case 6 -> toggle(member);
            case 7 -> {
                if (restoresVolumes) {
                    restoreVolumes(1 + random.nextInt(8), random.nextInt(10));
                } else if (random.nextInt(2) == 0) {
                    refound(member);
                }
            }
            case 8, 9 -> {
                if (restoresVolumes) {
                    member.followers.values().stream().filter(it -> random.nextInt(4) == 0).forEach(it -> it.isDead = true);
                }
            }
            default -> {
            }
        }
    }

    void toggle(Node node) {
        if (node.isUp) {
            node.kill();
        } else if (node instanceof Member member) {
            member.restart();
        } else if (node instanceof Follower follower) {
            follower.start();
        }
    }

    /** All members start again from earlier volumes. They make {@code changes} before their followers are back. */
    void restoreVolumes(int lostCommands, int changes) {
        if (truth.living().newest().revision() <= 2L * lostCommands + 10) {
            return;
        }
        count("volumes restored");
        members.stream().filter(it -> it.isUp).forEach(Node::kill);
        truth.restoreVolumes(lostCommands);
        for (int i = 0; i < changes; i++) {
            change();
        }
        for (Member member : members) {
            member.join(truth.living());
            member.restart();
        }
    }

    /** A member is recovered alone, or a backup is restored. Some others go on as ghosts of the former cluster. */
    void refound(Member survivor) {
        boolean isRecovered = random.nextBoolean();
        PublishedState from = survivor.state;
        if (!survivor.isUp || from.revision() == 0 || survivor.cluster != truth.living()) {
            return;
        }
        truth.refound(from, isRecovered);
        survivor.isCut = false;
        survivor.join(truth.living());
        leader = survivor;
        isFormerClusterAlive = random.nextBoolean();
        List<Member> others = members.stream().filter(member -> member != survivor).toList();
        if (isFormerClusterAlive) {
            // First followers find only the new cluster, and then only the former one.
            others.forEach(other -> other.isCut = true);
            time.schedule(15_000_000, () -> {
                others.forEach(other -> other.isCut = false);
                survivor.isCut = isFaulty;
            });
            time.schedule(40_000_000, () -> survivor.isCut = false);
        }
        others.forEach(other -> time.schedule((isFormerClusterAlive ? 40_000L : random.nextInt(40_000)) * 1000,
                () -> other.join(truth.living())));
    }

    /** All faults end, except that one member may never hear from the others again. */
    void heal() {
        isFaulty = false;
        if (holders != null) {
            holders.grantAll();
            committed();
        }
        isFormerClusterAlive = false;
        for (Member member : members) {
            member.isCut = false;
            member.lagMillis = 2;
            if (!member.isUp) {
                member.restart();
            }
            member.join(truth.living());
        }
        members.get(random.nextInt(members.size())).isLost = random.nextBoolean();
        leader = members.stream().filter(member -> !member.isLost).findFirst().orElseThrow();
        for (Follower follower : followers) {
            follower.isCut = false;
            if (!follower.isUp) {
                follower.start();
            }
        }
    }
}

package io.quarkiverse.raftconfig.cluster.follow;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * What the instances in a part of the tree say about a trial. It counts those that have been asked to use the new
 * values; during {@link Frame.Step#CALL}, those that could be asked.
 *
 * @param open have not answered yet
 * @param fine use the values, and have no problem
 * @param objected have a problem with them
 * @param lost have disappeared, or don't answer any more
 * @param unable can't judge, because they were not ready before
 * @param unwell don't use the values, and have a problem since the trial began: its cause is another one
 * @param able the builds of those that could be asked; the first ones, as in {@link Frame.Builds}
 * @param voices of some instances; those with a problem first
 * @param uses what each build has done with the values. Instances of an earlier version don't report it
 */
public record Tally(long open, long fine, long objected, long lost, long unable, long unwell, List<Build> able,
        List<Voice> voices, SortedMap<Build, Use> uses) {

    public static final Tally NOBODY = new Tally(0, 0, 0, 0, 0, 0, List.of(), List.of());

    /** One instance that can't judge. */
    public static final Tally UNABLE = new Tally(0, 0, 0, 0, 1, 0, List.of(), List.of());

    /** One instance that has a problem without the values. */
    public static final Tally UNWELL = new Tally(0, 0, 0, 0, 0, 1, List.of(), List.of());

    /** The most voices that a node passes on. */
    static final int VOICES_MAX = 16;

    public Tally {
        able = able.stream().sorted().distinct().limit(Build.ANNOUNCED_MAX).toList();
        voices = voices.stream().sorted(Comparator.comparing(Voice::vote)).limit(VOICES_MAX).toList();
        uses = Collections.unmodifiableSortedMap(new TreeMap<>(uses));
    }

    /** Without {@link #uses}. */
    public Tally(long open, long fine, long objected, long lost, long unable, long unwell, List<Build> able,
            List<Voice> voices) {
        this(open, fine, objected, lost, unable, unwell, able, voices, Collections.emptySortedMap());
    }

    /** In the order in which they matter. */
    public enum Vote {
        OBJECTED,
        LOST,
        OPEN,
        FINE
    }

    /** What a build has done with the new values. The later ones matter more. */
    public enum Use {
        /** It declares none of the properties. */
        UNDECLARED,
        /** No request came, and it has no health check for trials. So its instances are fine whatever the values are. */
        IDLE,
        /** It has handled requests, or has run its health checks for trials. */
        AT_WORK
    }

    /**
     * @param instance the name of its node
     * @param text why it objects, or what has judged; contains no value of a property
     */
    public record Voice(String instance, String application, Vote vote, String text) {

        private static final int TEXT_MAX = 500;

        public Voice {
            text = text.substring(0, Math.min(text.length(), TEXT_MAX));
        }

        /** For people. */
        public String shown() {
            String who = (application + " " + instance).strip();
            return PropertyName.printable(who.isEmpty() ? text : who + ": " + text);
        }
    }

    /** One instance, which could be asked. */
    public static Tally of(Build build, Voice voice) {
        Vote vote = voice.vote();
        return new Tally(vote == Vote.OPEN ? 1 : 0, vote == Vote.FINE ? 1 : 0, vote == Vote.OBJECTED ? 1 : 0,
                vote == Vote.LOST ? 1 : 0, 0, 0, List.of(build), List.of(voice));
    }

    public static Tally open(long count) {
        return new Tally(count, 0, 0, 0, 0, 0, List.of(), List.of());
    }

    /** All that have been asked. */
    public long asked() {
        return open + fine + objected + lost;
    }

    public Tally and(Tally other) {
        return sum(List.of(this, other));
    }

    /** In one pass: a node may have hundreds of parts below it, with hundreds of builds. */
    public static Tally sum(List<Tally> parts) {
        SortedMap<Build, Use> uses = new TreeMap<>();
        parts.forEach(part -> part.uses
                .forEach((build, use) -> uses.merge(build, use, (one, two) -> one.compareTo(two) > 0 ? one : two)));
        return new Tally(sum(parts, it -> it.open), sum(parts, it -> it.fine), sum(parts, it -> it.objected),
                sum(parts, it -> it.lost), sum(parts, it -> it.unable), sum(parts, it -> it.unwell),
                parts.stream().flatMap(it -> it.able.stream()).toList(),
                parts.stream().flatMap(it -> it.voices.stream()).toList(), uses);
    }

    private static long sum(List<Tally> parts, ToLongFunction<Tally> count) {
        return parts.stream().mapToLong(count).sum();
    }

    /** The same with what this build has done. */
    public Tally using(Build build, Use use) {
        return and(new Tally(0, 0, 0, 0, 0, 0, List.of(), List.of(), new TreeMap<>(Map.of(build, use))));
    }

    /** The same after these instances have disappeared. */
    public Tally lost(String reason) {
        return new Tally(0, 0, objected, open + fine + lost, 0, 0, List.of(), voices.stream()
                .map(it -> it.vote() == Vote.OBJECTED ? it : new Voice(it.instance(), it.application(), Vote.LOST, reason))
                .toList());
    }
}

package io.quarkiverse.raftconfig.properties.name;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Matches property names against {@code names.approval} or {@code names.trial}. A list or a map can be written as one text, or
 * each element by itself, and both change what the application reads. So a glob also covers what is below a name, and the map
 * or list around it.
 *
 * <pre>
 * glob             covers
 * shop.hosts       shop.hosts, shop.hosts[0], shop.hosts.eu, and the map shop
 * shop.hosts[1]    the same, because shop.hosts = a,b sets this element too
 * payments.*       payments.fee, payments.fee.eu, and the map payments
 * </pre>
 */
final class NameListMatcher {
    static final NameListMatcher NONE = new NameListMatcher(List.of());

    private final List<String> listed;
    private final List<Glob> globs;
    private final List<Glob> around;

    /** @param globs an index stands for the whole list */
    NameListMatcher(List<String> globs) {
        this.listed = globs.stream().map(it -> ParsedName.of(ParsedName.of(it).bare()).root()).distinct().toList();
        this.globs = listed.stream().map(Glob::new).toList();
        // The map around *.timeout could be any property.
        this.around = listed.stream().flatMap(it -> ParsedName.of(it).beginnings().stream()).filter(it -> !it.endsWith("*"))
                .map(Glob::new).toList();
    }

    List<String> listed() {
        return listed;
    }

    NameListMatcher with(Collection<String> more) {
        return new NameListMatcher(Stream.concat(listed.stream(), more.stream()).toList());
    }

    boolean include(String name) {
        if (listed.isEmpty()) {
            return false;
        }
        String bare = ParsedName.of(name).bare();
        return ParsedName.of(bare).beginnings().stream().anyMatch(it -> NameRules.matches(globs, it))
                || NameRules.matches(around, bare);
    }
}

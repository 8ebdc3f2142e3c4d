package io.quarkiverse.raftconfig.writes;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * Where an imported file comes from. The comment of the import begins with a <em>mark</em>, and each property keeps the comment
 * of its last change. So the store knows which values are those of the source, however short its history is (ADR 0099).
 *
 * <pre>
 * imported from acme/config/shop.properties at 3f2a1b9 (12 properties): Raise the discount
 * </pre>
 *
 * @param name the same for all versions of the file, without blanks
 * @param commit the version of the file, without blanks; null if unknown
 * @param prefix of the properties that the file is about; empty for all
 */
public record ImportSource(String name, @Nullable String commit, String prefix) {

    /** Approvals and exemptions put their own words in front. Stored comments have this form, so it must stay. */
    private static final Pattern MARK = Pattern
            .compile("(?:proposed by (?:(?!: ).)*: )?(?:without approval: )?(?:without a trial: )?"
                    + "imported from (\\S+)(?: at \\S+)? \\((\\d{1,9}) propert(?:y|ies)\\)(?:$|: )");

    /** @param count how many properties the source has after the import */
    String comment(int count, @Nullable String why) {
        return "imported from " + name + (commit == null ? "" : " at " + commit) + " (" + count
                + (count == 1 ? " property)" : " properties)") + (why == null || why.isBlank() ? "" : ": " + why);
    }

    /** The count in {@code comment}; -1 unless it has the mark of this source. */
    int countIn(@Nullable String comment) {
        Matcher mark = comment == null || !comment.contains(name) ? null : MARK.matcher(comment);
        return mark != null && mark.lookingAt() && mark.group(1).equals(name) ? Integer.parseInt(mark.group(2)) : -1;
    }

    boolean hasMarked(@Nullable String comment) {
        return countIn(comment) >= 0;
    }

    boolean isMarkOfOther(@Nullable String comment) {
        return comment != null && MARK.matcher(comment).lookingAt() && !hasMarked(comment);
    }

    boolean covers(String property) {
        return ParsedName.isBelow(prefix, property);
    }
}

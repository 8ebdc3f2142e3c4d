package io.quarkiverse.raftconfig.rest;

import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.rest.http.Call;
import io.quarkiverse.raftconfig.write.Guards;

/**
 * The parameters that only imports have.
 *
 * @param replaces whether to remove properties that the file does not have
 * @param skipsRefused whether to leave out properties that can't be stored, and import the others
 */
record ImportOptions(boolean replaces, boolean skipsRefused, Guards guards) {

    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");

    static ImportOptions of(Call call) {
        return new ImportOptions("replace".equals(call.oneOf("mode", "merge", "replace")),
                call.oneOf("skip", "refused") != null, new Guards(removalsMax(call)));
    }

    private static long removalsMax(Call call) {
        String count = call.checks().matching(COUNT, "maxRemovals", call.get("maxRemovals"), "must be a number, such as 5");
        return count != null && COUNT.matcher(count).matches() ? Long.parseLong(count) : Guards.NONE.removalsMax();
    }
}

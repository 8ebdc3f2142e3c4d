package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;

/** Which names a right covers. */
class RightsTest {
    private static final Roles ROLES = new Roles(List.of("reader"), List.of("writer"), List.of("admin"),
            Map.of("shop", List.of("**"), "stock.", List.of("buyer")), Map.of("pricing.", List.of("sales")),
            NameRules.DEFAULTS, null);

    @Test
    void aPrefixEndsWhereASegmentDoes() {
        Rights sales = ROLES.of(Set.of("sales")::contains);

        // then it covers all names below it, with or without a dot at its end
        assertThat(List.of("pricing.x", "pricing.x.y", "pricing.\"a.b\"")).allMatch(it -> sales.cover(Right.WRITE, it));
        assertThat(List.of("shop", "shop.x", "shop[0]", "shop[0].x")).allMatch(it -> sales.cover(Right.READ, it));

        // and no other names
        assertThat(
                List.of("pricing", "pricingx", "Pricing.x", "%dev.pricing.x", "\"pricing\".x", "\"pricing.x\"", "x.pricing.x",
                        "pricing[0]", ""))
                .noneMatch(it -> sales.cover(Right.WRITE, it));
        assertThat(List.of("shopx", "shop-x", "shop/x", "sho", "%dev.shop")).noneMatch(it -> sales.cover(Right.READ, it));
    }

    @Test
    void aListNeedsTheRightForItsWholePrefix() {
        Rights sales = ROLES.of(Set.of("sales")::contains);

        assertThat(List.of("pricing.", "pricing.eu", "shop.", "shop[", "shop.x"))
                .allMatch(it -> sales.coverAll(Right.READ, it));
        assertThat(List.of("", "pricing", "shop", "sho", "shopx")).noneMatch(it -> sales.coverAll(Right.READ, it));
        assertThat(sales.below(Right.READ)).containsExactly("pricing.", "shop.");
        assertThat(sales.below(Right.WRITE)).containsExactly("pricing.");
    }

    @Test
    void writeIncludesReadAndAdminIncludesAll() {
        Rights reader = ROLES.of(Set.of("reader")::contains);
        Rights writer = ROLES.of(Set.of("writer")::contains);
        Rights admin = ROLES.of(Set.of("admin")::contains);

        assertThat(reader.coverAll(Right.READ, "")).isTrue();
        assertThat(reader.have(Right.WRITE)).isFalse();
        assertThat(writer.coverAll(Right.READ, "")).isTrue();
        assertThat(writer.coverAll(Right.WRITE, "")).isTrue();
        assertThat(writer.have(Right.ADMIN)).isFalse();
        assertThat(admin.have(Right.ADMIN)).isTrue();
        assertThat(admin.coverAll(Right.WRITE, "")).isTrue();
        assertThat(Rights.NONE.have(Right.READ)).isFalse();
    }

    @Test
    void anImportedListNeedsTheRightForTheWholeList() {
        assertThat(Caller.withLists(Set.of("a.b[0].c[1]", "x"))).containsExactlyInAnyOrder("a.b", "a.b[0].c", "a.b[0].c[1]",
                "x");
    }
}

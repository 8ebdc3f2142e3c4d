package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kind of a name is part of the format, also for a name that only begins like an internal one. */
class RecordKindTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x                                                        | Property | x            | ''
            %orders.x                                                | Property | %orders.x    | orders
            %atlas.x                                                 | Property | %atlas.x     | atlas
            %at-home.x                                               | Property | %at-home.x   | at-home
            %at+1h                                                   | Property | %at+1h       | ''
            %proposal-a.x                                            | Property | %proposal-a.x | proposal-a
            %token.x                                                 | Property | %token.x     | token
            %at+anything.x                                           | Plan     | x            | ''
            %until+20261227T000000Z--orders.x                        | Plan     | %orders.x    | orders
            %at-20261227T000000Z-remove--orders.x                    | Plan     | %orders.x    | orders
            %proposal-0123456789abcdef.x                             | Proposal | x            | ''
            %proposal-0123456789abcdef--at+20261227T000000Z--shop.x  | Proposal | %shop.x      | shop
            %token+1.orders                                          | Token    | %token+1.orders | orders
            %token+                                                  | Token    | %token+      | ''
            %webhook+1.orders                                        | Webhook  | %webhook+1.orders | orders
            %webhook+1.*                                             | Webhook  | %webhook+1.* | ''
            """)
    void aNameHasOneKind(String name, String kind, String property, String owner) {
        assertThat(RecordKind.of(name).getClass().getSimpleName()).isEqualTo(kind + "Kind");
        assertThat(RecordKind.all().filter(it -> it.has(name))).containsExactly(RecordKind.of(name));
        assertThat(RecordKind.propertyOf(name)).isEqualTo(property);
        assertThat(PropertyOwners.of(name)).isEqualTo(owner);
    }

    @Test
    void eachKindIsListed() {
        assertThat(RecordKind.all().<Class<?>> map(RecordKind::getClass))
                .containsExactlyInAnyOrder(RecordKind.class.getPermittedSubclasses());
    }
}

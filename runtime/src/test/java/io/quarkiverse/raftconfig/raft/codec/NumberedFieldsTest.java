package io.quarkiverse.raftconfig.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.HexFormat;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Optional fields that any record can get, and that other versions skip. */
class NumberedFieldsTest {
    private record Item(long number, @Nullable String note, List<Item> inner) {
    }

    private static final Item ITEM = new Item(-1, null,
            List.of(new Item(300, "a", List.of(new Item(0, "", List.of()))), new Item(0, null, List.of())));

    private static void write(FieldWriter out, Item item) {
        out.number(1, item.number).text(2, item.note).records(127, item.inner, NumberedFieldsTest::write);
    }

    private static Item item(FieldReader in) {
        return new Item(in.number(1), in.optionalText(2), in.records(127, NumberedFieldsTest::item));
    }

    private static byte[] bytes(Item item) {
        ByteWriter out = new ByteWriter();
        write(new FieldWriter(out), item);
        return out.toArray();
    }

    private static FieldReader reader(Item item) {
        return new FieldReader(new ByteReader(bytes(item)));
    }

    @Test
    void eachElementGetsItsOwnFields() {
        assertThat(item(reader(ITEM))).isEqualTo(ITEM);
    }

    @Test
    void eachFieldBeginsWithItsNumberAndKind() {
        assertThat(bytes(new Item(300, "a", List.of(new Item(1, null, List.of()))))).asHexString()
                .isEqualToIgnoringWhitespace("02 AC02 05 00000001 61 FF 00000002 02 01");
    }

    @Test
    void aReaderSkipsThoseThatItDoesNotKnow() {
        assertThat(reader(ITEM).records(127, in -> in.text(2) + in.number(3))).containsExactly("a0", "0");
    }

    @Test
    void aDefaultIsNotWritten() {
        assertThat(bytes(new Item(0, null, List.of()))).isEmpty();
    }

    @Test
    void aFieldThatIsWrittenOutOfOrderIsNotLostSilently() {
        assertThatIllegalStateException().isThrownBy(() -> new FieldWriter(new ByteWriter()).number(2, 0).number(2, 0));
    }

    @Test
    void aFieldThatIsReadOutOfOrderIsNotLostSilently() {
        FieldReader in = reader(ITEM);

        assertThatIllegalStateException().isThrownBy(() -> new Item(in.number(3), in.text(2), List.of()));
    }

    @Test
    void allElementsCountTowardsTheLimitOfTheMessage() {
        assertThat(item(new FieldReader(new ByteReader(bytes(ITEM)).limitedTo(3)))).isEqualTo(ITEM);
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> item(new FieldReader(new ByteReader(bytes(ITEM)).limitedTo(2))))
                .withMessage("too many elements");
    }

    @ParameterizedTest
    @ValueSource(strings = { "02 80", "02 80808080808080808080 01", "03 00000000", "05 ffffffff", "ff 00000002 02",
            "ff 00000001 02 01", "ff 00000005 ff 00000002 02 01" })
    void aWrongLengthOrKindIsRejected(String hex) {
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> item(new FieldReader(new ByteReader(HexFormat.of().parseHex(hex.replace(" ", ""))))));
    }
}

package io.cairn.formats.mapping;

import org.jspecify.annotations.Nullable;

/**
 * Describes the type of one component of a Java record, and converts raw values to that type. A raw
 * value is what a format such as CSV or Avro has read, before any conversion. All formats share
 * these conversions. Implementations are immutable.
 *
 * <p>Raw values are represented as follows:
 *
 * <ul>
 *   <li>A scalar is a {@code Boolean}, {@code Long}, {@code BigInteger}, {@code Float}, {@code
 *       Double}, {@code BigDecimal}, {@code String}, {@code byte[]}, {@code LocalDate}, {@code
 *       LocalTime}, {@code LocalDateTime}, {@code Instant}, {@code Duration} or {@code UUID}.
 *   <li>A list is a {@code List} of raw values.
 *   <li>A record is an {@code Object[]} with the raw values of its components, in order.
 *   <li>A map is a {@code List} of {@code Object[]}, each with a raw key and a raw value.
 * </ul>
 */
public sealed interface ValueType
    permits ScalarType, OptionalType, SequenceType, MapType, RecordType, OtherType {

  /**
   * Converts a raw value to this type.
   *
   * @throws UnfitValueException if the value cannot be converted
   */
  @Nullable Object from(@Nullable Object found, SpellingRules spelling);

  /** Returns whether a file may lack the column for a component of this type. */
  default boolean mayBeAbsent() {
    return false;
  }

  /**
   * Returns the exception for a raw value of the wrong shape, such as a list where a map is
   * expected.
   */
  static UnfitValueException unfit(Object found, String what) {
    return new UnfitValueException(
        "is " + UnfitValueException.shown(found) + ", not " + what, null);
  }
}

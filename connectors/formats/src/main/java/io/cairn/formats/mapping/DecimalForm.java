package io.cairn.formats.mapping;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * The precision and scale of a decimal column in Avro or Parquet.
 *
 * @param precision the total number of digits
 * @param scale the number of digits after the decimal point
 */
public record DecimalForm(int precision, int scale) {

  /** Other programs read decimals into 128 bits, which hold at most this many digits. */
  private static final int MAX_DIGITS = 38;

  /** The default for a {@code BigDecimal} component. Spark and Flink have the same default. */
  static final DecimalForm ANY = new DecimalForm(MAX_DIGITS, 18);

  private static final BigInteger HALF_OF_SCALE = BigInteger.TEN.pow(ANY.scale / 2);

  public static final DecimalForm WHOLE = new DecimalForm(MAX_DIGITS, 0);

  public DecimalForm {
    if (precision < 1 || precision > MAX_DIGITS || scale < 0 || scale > precision) {
      throw new IllegalArgumentException(
          "decimal("
              + precision
              + ", "
              + scale
              + "): the precision must be from 1 to 38, and the scale from 0 to the precision");
    }
  }

  /**
   * Returns the unscaled value of a number at this scale.
   *
   * @throws UnfitValueException if the number has too many digits
   */
  public BigInteger unscaled(BigDecimal number) {
    BigDecimal exact = number.scale() > scale ? number.stripTrailingZeros() : number;
    long whole = exact.precision() - (long) exact.scale();
    if (exact.scale() > scale || (exact.signum() != 0 && whole > precision - scale)) {
      throw new UnfitValueException(
          "is "
              + UnfitValueException.shown(number)
              + ", which does not fit into decimal("
              + precision
              + ", "
              + scale
              + "); round it, or set another precision and scale with decimal()",
          null);
    }
    return exact.setScale(scale).unscaledValue();
  }

  /**
   * Returns the number that an unscaled value from a column represents. Trailing zeros are normally
   * kept. They are removed if the column has the default precision and scale, because they are then
   * only padding.
   */
  public static BigDecimal number(BigInteger unscaled, int precision, int scale) {
    if (precision != ANY.precision || scale != ANY.scale) {
      return new BigDecimal(unscaled, scale);
    }
    BigInteger[] halves = unscaled.divideAndRemainder(HALF_OF_SCALE);
    if (halves[1].signum() == 0 && halves[0].bitLength() < Long.SIZE) {
      return withoutZeros(halves[0].longValue(), ANY.scale / 2);
    }
    BigDecimal plain = new BigDecimal(unscaled, scale).stripTrailingZeros();
    return plain.scale() < 0 ? plain.setScale(0) : plain;
  }

  /**
   * Removes trailing zeros with {@code long} arithmetic. This is the fast path for prices and
   * similar numbers.
   */
  private static BigDecimal withoutZeros(long unscaled, int scale) {
    long digits = unscaled;
    int left = scale;
    while (left > 0 && digits % 10 == 0) {
      digits /= 10;
      left--;
    }
    return BigDecimal.valueOf(digits, left);
  }
}

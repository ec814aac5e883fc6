package io.cairn.process.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/**
 * Encodes the ASN.1 values of a certificate in DER (ITU-T X.690, sections 8 and 10). The JDK parses
 * all input. This class only takes apart values that the JDK has checked, and has no side effects.
 */
final class Der {
  private static final int SHORT_LENGTH = 0x80;
  private static final int CONSTRUCTED = 0x20;
  private static final int CONTEXT = 0x80;
  private static final int LAST_UTC_YEAR = 2049; // RFC 5280, section 4.1.2.5
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter GENERALIZED =
      DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Der() {}

  static byte[] sequence(byte[]... parts) {
    return value(0x10 | CONSTRUCTED, join(parts));
  }

  static byte[] bool(boolean value) {
    return value(0x01, new byte[] {(byte) (value ? 0xff : 0)});
  }

  static byte[] integer(BigInteger value) {
    return value(0x02, value.toByteArray());
  }

  /** Encodes a BIT STRING that consists of whole bytes. */
  static byte[] bits(byte[] bytes) {
    return value(0x03, join(new byte[1], bytes));
  }

  /** Encodes a BIT STRING of up to eight named bits. The first flag is the byte's highest bit. */
  static byte[] flags(int value) {
    return value(0x03, new byte[] {(byte) Integer.numberOfTrailingZeros(value), (byte) value});
  }

  static byte[] bytes(byte[] bytes) {
    return value(0x04, bytes);
  }

  /** Encodes an OBJECT IDENTIFIER that is given in dotted form. */
  static byte[] oid(String dotted) {
    String[] arcs = dotted.split("\\.", -1);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(Integer.parseInt(arcs[0]) * 40 + Integer.parseInt(arcs[1]));
    for (int i = 2; i < arcs.length; i++) {
      int arc = Integer.parseInt(arcs[i]);
      for (int shift = 28; shift > 0; shift -= 7) {
        if (arc >>> shift != 0) {
          out.write((arc >>> shift & 0x7f) | 0x80);
        }
      }
      out.write(arc & 0x7f);
    }
    return value(0x06, out.toByteArray());
  }

  static byte[] time(Instant instant) {
    boolean utc = instant.atZone(ZoneOffset.UTC).getYear() <= LAST_UTC_YEAR;
    String text = (utc ? UTC : GENERALIZED).format(instant);
    return value(utc ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Wraps an encoded value in the explicit tag {@code [number]}. */
  static byte[] explicit(int number, byte[] inner) {
    return value(CONTEXT | CONSTRUCTED | number, inner);
  }

  /** Encodes content with the implicit tag {@code [number]} instead of its own tag. */
  static byte[] implicit(int number, byte[] content) {
    return value(CONTEXT | number, content);
  }

  /** Returns the content of the first value in these bytes, without its tag and its length. */
  static byte[] content(byte[] encoded) {
    return Arrays.copyOfRange(encoded, headerBytes(encoded), end(encoded));
  }

  /** Returns the first element of a SEQUENCE, with its tag and its length. */
  static byte[] firstElement(byte[] sequence) {
    byte[] elements = content(sequence);
    return Arrays.copyOf(elements, end(elements));
  }

  private static int headerBytes(byte[] encoded) {
    return 2 + ((encoded[1] & SHORT_LENGTH) == 0 ? 0 : encoded[1] & 0x7f);
  }

  private static int end(byte[] encoded) {
    int header = headerBytes(encoded);
    return header
        + (header == 2
            ? encoded[1]
            : new BigInteger(1, Arrays.copyOfRange(encoded, 2, header)).intValueExact());
  }

  private static byte[] value(int tag, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.length < SHORT_LENGTH) {
      out.write(content.length);
    } else {
      byte[] length = BigInteger.valueOf(content.length).toByteArray();
      int zeros = length[0] == 0 ? 1 : 0;
      out.write(SHORT_LENGTH | (length.length - zeros));
      out.write(length, zeros, length.length - zeros);
    }
    out.writeBytes(content);
    return out.toByteArray();
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }
}

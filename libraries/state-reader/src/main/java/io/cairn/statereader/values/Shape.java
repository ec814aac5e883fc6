package io.cairn.statereader.values;

import java.util.Map;

/** The type of a decoded value, from which an export derives its columns. Any value may be null. */
public sealed interface Shape {
  /** A value without parts. Times are {@link TimeNode}s, and bytes are text such as "0x0a1f". */
  enum Scalar implements Shape {
    BOOLEAN,
    INT,
    LONG,
    FLOAT,
    DOUBLE,
    DECIMAL,
    STRING,
    BYTES,
    UUID,
    INSTANT,
    DATE,
    TIME,
    DATETIME,
    /** Any JSON, for values whose structure no schema describes. */
    JSON
  }

  /** A JSON object with fixed fields, in the order of the map. */
  record Struct(Map<String, Shape> fields) implements Shape {}

  /** A JSON array. */
  record ListOf(Shape element) implements Shape {}

  /** A JSON object whose field names are data. */
  record MapOf(Shape value) implements Shape {}
}

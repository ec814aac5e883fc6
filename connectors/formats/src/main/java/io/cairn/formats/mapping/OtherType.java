package io.cairn.formats.mapping;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * A Java type for which Cairn's formats have no conversion of their own. JSON formats leave values
 * of such a type to Jackson, and the other formats refuse the type.
 */
public record OtherType(Type type) implements ValueType {

  /** Returns the value unchanged, because Jackson has already converted it. */
  @Override
  public @Nullable Object from(@Nullable Object found, SpellingRules spelling) {
    return found;
  }

  /** Returns the exception that CSV, Avro and Parquet throw to refuse this type. */
  IllegalArgumentException refused() {
    return new IllegalArgumentException("no column can hold a " + type.getTypeName());
  }
}

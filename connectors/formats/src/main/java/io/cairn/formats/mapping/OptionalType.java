package io.cairn.formats.mapping;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The type of an {@code Optional}. Its value may be null in a file, and its column may be missing.
 */
public record OptionalType(ValueType value) implements ValueType {

  @Override
  public Object from(@Nullable Object found, SpellingRules spelling) {
    return found == null ? Optional.empty() : Optional.ofNullable(value.from(found, spelling));
  }

  @Override
  public boolean mayBeAbsent() {
    return true;
  }
}

package io.cairn.encoding.migration;

import io.cairn.encoding.schema.Schema;
import java.util.ArrayList;
import java.util.List;

/**
 * Says how the bytes of one schema become those of another. A conversion is plain data, which is
 * stored with the state ({@link HistoryFormat}).
 */
sealed interface Conversion {

  /**
   * The bytes stay as they are.
   *
   * @param isOpaque whether only a custom serializer of this schema can find their end
   */
  record Copy(Schema schema, boolean isOpaque) implements Conversion {}

  /** A number gets a type that holds all values of its old type. */
  record Widen(String from, String to) implements Conversion {}

  /** A component becomes an {@code Optional}. */
  record Wrap(Conversion content) implements Conversion {}

  /**
   * An enum gets other ordinals.
   *
   * @param targets the new ordinal for each old one
   */
  record Constants(List<Integer> targets) implements Conversion {}

  /**
   * A record gets other components.
   *
   * @param sources the old components. Those that no field names are dropped.
   * @param fields the new components
   */
  record Components(List<Copy> sources, List<Field> fields) implements Conversion {}

  /**
   * A component of a converted record.
   *
   * @param source the index of the old component, or {@link #ADDED}
   * @param initial for an added component, the bytes that are converted, in hexadecimal
   */
  record Field(int source, String initial, Conversion conversion) {
    static final int ADDED = -1;
  }

  /** The arguments of a container, or of a kind of state, are converted. */
  record Parts(String word, List<Conversion> parts) implements Conversion {}

  /**
   * A function of the job is called.
   *
   * @param before converts the bytes to the type that the function takes
   * @param from that type
   */
  record Call(Conversion before, Schema from) implements Conversion {}

  /**
   * Returns the conversion that has the effect of this one, followed by another. A component that
   * this one drops and the other adds again gets its default, and never its old value.
   */
  default Conversion then(Conversion next) {
    if (next instanceof Call call) {
      return new Call(then(call.before()), call.from());
    }
    if (next instanceof Wrap wrap) {
      return new Wrap(then(wrap.content()));
    }
    if (this instanceof Copy) {
      return next;
    }
    // The function of a later version returns that version's type, so nothing is left to do.
    if (next instanceof Copy || this instanceof Call) {
      return this;
    }
    if (this instanceof Widen first && next instanceof Widen second) {
      return new Widen(first.from(), second.to());
    }
    if (this instanceof Wrap first && next instanceof Parts optional) {
      return new Wrap(first.content().then(optional.parts().get(0)));
    }
    if (this instanceof Constants first && next instanceof Constants second) {
      return new Constants(first.targets().stream().map(second.targets()::get).toList());
    }
    if (this instanceof Components first && next instanceof Components second) {
      return new Components(
          first.sources(), second.fields().stream().map(field -> through(first, field)).toList());
    }
    if (this instanceof Parts first && next instanceof Parts second) {
      List<Conversion> parts = new ArrayList<>();
      for (Conversion part : first.parts()) {
        parts.add(part.then(second.parts().get(parts.size())));
      }
      return new Parts(first.word(), parts);
    }
    throw new IllegalArgumentException(next + " cannot follow " + this);
  }

  private static Field through(Components first, Field field) {
    if (field.source() == Field.ADDED) {
      return field;
    }
    if (field.source() >= first.fields().size()) {
      // An opaque serializer has added an Optional at the end, which a Copy does not show.
      return new Field(Field.ADDED, "00", field.conversion());
    }
    Field origin = first.fields().get(field.source());
    return new Field(
        origin.source(), origin.initial(), origin.conversion().then(field.conversion()));
  }
}

package io.cairn.encoding.migration;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.migration.Conversion.Call;
import io.cairn.encoding.migration.Conversion.Components;
import io.cairn.encoding.migration.Conversion.Constants;
import io.cairn.encoding.migration.Conversion.Copy;
import io.cairn.encoding.migration.Conversion.Field;
import io.cairn.encoding.migration.Conversion.Parts;
import io.cairn.encoding.migration.Conversion.Widen;
import io.cairn.encoding.migration.Conversion.Wrap;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.encoding.typed.DeclaredType.Migration;
import io.cairn.encoding.typed.Lengths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes conversions executable, by finding the job's functions and custom serializers that they
 * need. This class is not thread-safe.
 *
 * <p>Its methods take the type that the conversion results in, which is null without the job's
 * code, and whether the value is within a record, where lengths are varints.
 */
final class Converters {
  private final Copiers copiers;
  private final Set<Migration> used = new HashSet<>();

  Converters(@Nullable DeclaredType root) {
    this.copiers = new Copiers(root);
  }

  /** Returns whether a converter that was made so far calls this function. */
  boolean uses(Migration migration) {
    return used.contains(migration);
  }

  Converter of(Conversion conversion, @Nullable DeclaredType type, boolean inRecord)
      throws MissingCodeException {
    if (conversion instanceof Copy copy) {
      return copiers.of(copy, inRecord);
    }
    if (conversion instanceof Widen widen) {
      return Widening.of(widen.from(), widen.to());
    }
    if (conversion instanceof Wrap wrap) {
      Converter content = of(wrap.content(), part(type, 0), inRecord);
      return (in, out) -> {
        out.writeBoolean(true);
        content.convert(in, out);
      };
    }
    if (conversion instanceof Constants constants) {
      return (in, out) -> Lengths.write(target(constants, Lengths.read(in)), out);
    }
    if (conversion instanceof Components components) {
      return record(components, type);
    }
    return conversion instanceof Parts parts
        ? container(parts, type, inRecord)
        : call((Call) conversion, type, inRecord);
  }

  static @Nullable DeclaredType part(@Nullable DeclaredType type, int index) {
    return type == null || index >= type.parts().size() ? null : type.parts().get(index);
  }

  private static int target(Constants constants, int ordinal) throws IOException {
    if (ordinal >= constants.targets().size()) {
      throw new IOException("an enum has no constant " + ordinal);
    }
    return constants.targets().get(ordinal);
  }

  private RecordConverter record(Components components, @Nullable DeclaredType type)
      throws MissingCodeException {
    List<Converter> ofFields = new ArrayList<>();
    List<@Nullable Converter> kept =
        new ArrayList<>(Collections.nCopies(components.sources().size(), null));
    for (Field field : components.fields()) {
      Converter converter = of(field.conversion(), part(type, ofFields.size()), true);
      ofFields.add(converter);
      if (field.source() != Field.ADDED) {
        kept.set(field.source(), converter);
      }
    }
    List<Converter> ofSources = new ArrayList<>();
    for (Copy source : components.sources()) {
      Converter converter = kept.get(ofSources.size());
      ofSources.add(converter == null ? copiers.of(source, true) : converter);
    }
    return new RecordConverter(components.fields(), ofFields, ofSources);
  }

  private Converter container(Parts parts, @Nullable DeclaredType type, boolean inRecord)
      throws MissingCodeException {
    if (parts.word().equals("change") && parts.parts().get(0) instanceof Components row) {
      return record(row, part(type, 0))::convertChange;
    }
    if (parts.word().equals("change") && parts.parts().get(0) instanceof Copy row) {
      return copiers.ofChange(row.schema());
    }
    List<Converter> arguments = new ArrayList<>();
    for (Conversion part : parts.parts()) {
      arguments.add(of(part, part(type, arguments.size()), inRecord));
    }
    return Objects.requireNonNull(Frame.of(parts.word(), inRecord), parts.word()).around(arguments);
  }

  private Converter call(Call call, @Nullable DeclaredType type, boolean inRecord)
      throws MissingCodeException {
    try {
      return chained(call, type, inRecord);
    } catch (MissingCodeException missing) {
      if (!(call.before() instanceof Call earlier)) {
        throw missing;
      }
      // The job may have a function that leads from the earlier type straight to the present one.
      return call(earlier, type, inRecord);
    }
  }

  private Converter chained(Call call, @Nullable DeclaredType type, boolean inRecord)
      throws MissingCodeException {
    List<Migration> declared = type == null ? List.of() : type.migrations();
    for (Migration migration : declared) {
      if (Shapes.areSame(call.from(), migration.from().schema())) {
        return calling(migration, call.before(), inRecord);
      }
    }
    // The function's own old type may have changed since, along with a record that it contains.
    for (Migration migration : declared) {
      if (Shapes.title(call.from()).equals(Shapes.title(migration.from().schema()))) {
        Conversion further = Planner.withoutLoss(call.from(), migration.from());
        if (further != null) {
          return calling(migration, call.before().then(further), inRecord);
        }
      }
    }
    throw new MissingCodeException(MissingCodeException.function(call.from()));
  }

  private Converter calling(Migration migration, Conversion before, boolean inRecord)
      throws MissingCodeException {
    Converter toOldType = toOldType(migration, before, inRecord);
    used.add(migration);
    return (in, out) -> {
      ByteWriter bytes = new ByteWriter();
      toOldType.convert(in, bytes);
      Object old = migration.reader().read(new ByteReader(bytes.bytes(), 0, bytes.length()));
      migration.writer().write(migration.function().apply(old), out);
    };
  }

  /**
   * A string in a record has a varint as its length, but the serializer of strings reads 4 bytes.
   */
  private Converter toOldType(Migration migration, Conversion before, boolean inRecord)
      throws MissingCodeException {
    DeclaredType old = migration.from();
    if (before instanceof Copy && old.isOpaque()) {
      return copiers.of(new Copy(old.schema(), true), inRecord);
    }
    if (inRecord && before instanceof Copy && Copiers.isText(old.schema())) {
      return (in, out) -> {
        byte[] bytes = Lengths.readBytes(in);
        out.writeInt(bytes.length);
        out.write(bytes);
      };
    }
    return of(before, old, inRecord);
  }
}

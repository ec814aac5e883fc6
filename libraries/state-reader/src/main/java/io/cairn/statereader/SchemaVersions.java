package io.cairn.statereader;

import io.cairn.api.DescribedSerializer;
import io.cairn.api.Serializer;
import io.cairn.encoding.migration.MissingCodeException;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.migration.StoredValues;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.statereader.rows.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets tools see every value of an operator in its state's present schema, as the job does, even if
 * it was stored with an earlier one. Only one thread may use an instance.
 */
public final class SchemaVersions {
  private final OperatorReader reader;
  private final Map<List<String>, Optional<StoredValues>> earlier = new HashMap<>();
  private final Map<SchemaHistory, StoredValues> prepared = new HashMap<>();

  /** Says that a value can be converted only with the job's code. */
  static final class NeedsCode extends InspectException {
    private static final long serialVersionUID = 1L;

    NeedsCode(String state, MissingCodeException missing) {
      super(
          ("%s has a value of an earlier schema, which needs %s; give the job's jar with --jar, or"
                  + " use a later checkpoint")
              .formatted(state, missing.getMessage()));
    }
  }

  SchemaVersions(OperatorReader reader) {
    this.reader = reader;
  }

  /** Returns the reader of a state's values, with the job's code as far as it is available. */
  StoredValues valuesOf(SchemaHistory history) {
    return prepared.computeIfAbsent(history, any -> new StoredValues(history, typeOf(history)));
  }

  private @Nullable DeclaredType typeOf(SchemaHistory history) {
    if (!(Schema.parse(history.schema()) instanceof Schema.Plain state)) {
      return null;
    }
    List<DeclaredType> parts = state.arguments().stream().map(this::typeOf).toList();
    return DeclaredType.container(state.word(), state.brackets(), parts);
  }

  private DeclaredType typeOf(Schema schema) {
    Serializer<?> known = reader.custom().get(schema.text());
    return known == null ? DeclaredType.simple(schema) : DescribedSerializer.typeOf(known);
  }

  /** Returns the content of a row of a task in the present schema, without tags. */
  byte[] plain(String state, @Nullable SchemaHistory history, byte[] row, byte[] content) {
    if (history == null || !history.isTagged()) {
      return content;
    }
    try {
      return valuesOf(history).plainRow(row, content);
    } catch (MissingCodeException e) {
      throw new NeedsCode(state, e);
    } catch (IOException | RuntimeException e) {
      // The message of an exception from the job's function could quote the value.
      throw new InspectException(
          "a value of %s cannot be converted from its earlier schema, because of a %s"
              .formatted(state, e.getClass().getName()));
    }
  }

  /** Returns a cursor whose values are those of {@link #plain}. */
  RowCursor plain(String state, @Nullable SchemaHistory history, RowCursor stored) {
    if (history == null || !history.isTagged()) {
      return stored;
    }
    return new RowCursor() {
      private byte @Nullable [] value;

      @Override
      public boolean next() throws IOException {
        value = null;
        return stored.next();
      }

      @Override
      public byte[] key() {
        return stored.key();
      }

      @Override
      public byte[] value() {
        if (value == null) {
          value = plain(state, history, stored.key(), stored.value());
        }
        return value;
      }

      @Override
      public long valueBytes() {
        return stored.valueBytes();
      }
    };
  }

  /**
   * Returns whether the current rows of two checkpoints have the same content. If an upgrade
   * between them has changed the schema, a value that it has only converted counts as the same.
   *
   * @param ours a cursor over this operator
   */
  public boolean areSame(RowsByKey ours, SchemaVersions other, RowsByKey theirs)
      throws IOException {
    boolean sameBytes = Arrays.equals(ours.value(), theirs.value());
    if (ours.state().schema().equals(theirs.state().schema())) {
      return sameBytes;
    }
    SchemaHistory one = history(ours);
    SchemaHistory another = other.history(theirs);
    return (sameBytes && one.hasVersionOf(another))
        || follows(one, ours, theirs)
        || other.follows(another, theirs, ours);
  }

  private SchemaHistory history(RowsByKey rows) throws IOException {
    SchemaHistory history = reader.task(0).histories().get(rows.state().name());
    return history == null ? SchemaHistory.of(rows.state().schema()) : history;
  }

  private boolean follows(SchemaHistory history, RowsByKey later, RowsByKey before) {
    String schema = before.state().schema();
    Optional<StoredValues> values =
        earlier.computeIfAbsent(
            List.of(later.state().name(), schema),
            any -> history.since(schema).map(this::valuesOf));
    try {
      return values.isPresent()
          && Arrays.equals(values.get().plainRow(before.row(), before.value()), later.value());
    } catch (IOException | RuntimeException notConvertible) {
      return false; // Without the job's function, the value has visibly changed.
    }
  }
}

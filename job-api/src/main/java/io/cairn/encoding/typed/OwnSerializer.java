package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A serializer that a job supplies for a class that has no built-in format. Implementations must be
 * thread-safe.
 */
@Internal
public interface OwnSerializer {

  /** Returns the name of the format, in the syntax of {@link io.cairn.encoding.schema.Schema}. */
  String schema();

  /** Returns the type of the values, with what the job has declared about earlier versions. */
  default DeclaredType declaredType() {
    return DeclaredType.opaque(schema(), this);
  }

  void write(Object value, DataOutput out) throws IOException;

  Object read(DataInput in) throws IOException;
}

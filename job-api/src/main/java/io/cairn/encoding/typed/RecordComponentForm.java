package io.cairn.encoding.typed;

import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandle;

/**
 * A component of a record: how it is got out of the record and written. Immutable.
 *
 * @param accessor as (record)component
 */
record RecordComponentForm(String name, ValueForm form, MethodHandle accessor) {

  /** Writes the component's value, which is no number. */
  void write(Object value, Object record, DataOutput out) throws IOException {
    if (value == null) {
      throw new NullComponentException(name, record.getClass());
    }
    form.write(value, out);
  }
}

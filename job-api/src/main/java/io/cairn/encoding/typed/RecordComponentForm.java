package io.cairn.encoding.typed;

import java.lang.invoke.MethodHandle;

/**
 * One component of a record class: its name, its format, and how to get it from a record.
 *
 * @param accessor a handle that takes the record and returns the component
 */
record RecordComponentForm(String name, ValueForm form, MethodHandle accessor) {}

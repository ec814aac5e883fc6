package io.cairn.encoding.typed;

import java.lang.invoke.MethodHandle;

/**
 * Describes one component (field) of a Java record class: its name, its binary format, and how to
 * get its value from an instance.
 *
 * @param accessor a method handle that takes an instance and returns the component's value
 */
record RecordComponentForm(String name, ValueForm form, MethodHandle accessor) {}

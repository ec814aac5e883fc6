/**
 * The entries that the runtime keeps in a task's operator state. Agents write them, and the reader
 * of stored state reads them.
 *
 * <p>This package depends on {@code storage.state}, but on no part of the agent. Begin reading at
 * {@link io.cairn.storage.entries.OperatorStateNames}.
 */
@NullMarked
package io.cairn.storage.entries;

import org.jspecify.annotations.NullMarked;

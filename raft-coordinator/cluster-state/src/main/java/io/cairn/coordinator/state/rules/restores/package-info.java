/**
 * The rules that say which checkpoint or savepoint a job can start from, and how long these are
 * kept. They start and end no job. Begin with {@link
 * io.cairn.coordinator.state.rules.restores.NameHistory}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.restores;

import org.jspecify.annotations.NullMarked;

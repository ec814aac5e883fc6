/**
 * The replicated coordinator. Begin with the state machine in {@code checkpoint}, or with the
 * wiring of the process in {@code app}.
 */
@NullMarked
package io.cairn.coordinator;

import org.jspecify.annotations.NullMarked;

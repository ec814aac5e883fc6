/**
 * Runs work in the background: daemon threads, repeated tasks and queues of writes.
 *
 * <p>This package must not depend on coordinators, agents or jobs. Begin reading at {@link
 * io.cairn.process.threads.Repeated}.
 */
@NullMarked
package io.cairn.process.threads;

import org.jspecify.annotations.NullMarked;

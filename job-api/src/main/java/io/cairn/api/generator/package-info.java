/**
 * A source that generates its records, for tests, demonstrations and benchmarks.
 *
 * <p>Its position is stored in checkpoints like that of any other source. Begin reading at {@link
 * io.cairn.api.generator.Generator}.
 */
@NullMarked
package io.cairn.api.generator;

import org.jspecify.annotations.NullMarked;

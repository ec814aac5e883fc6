/**
 * Compares the type that code declares for a state with the stored one, and serializes its values.
 */
@NullMarked
package io.cairn.storage.state.schema;

import org.jspecify.annotations.NullMarked;

/** Operator state, which belongs to no key, and is kept in memory. */
@NullMarked
package io.cairn.storage.state.operator;

import org.jspecify.annotations.NullMarked;

/**
 * The kinds of state that are rows of the database: values, lists, maps, timers, tables and blocks.
 */
@NullMarked
package io.cairn.storage.state.keyed;

import org.jspecify.annotations.NullMarked;

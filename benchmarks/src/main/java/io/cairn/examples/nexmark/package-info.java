/**
 * The long form of some example queries, for a benchmark. It is in the examples' package so that
 * both forms use the same aggregates and result types.
 */
@NullMarked
package io.cairn.examples.nexmark;

import org.jspecify.annotations.NullMarked;

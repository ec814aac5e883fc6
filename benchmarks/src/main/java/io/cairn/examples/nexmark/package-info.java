/**
 * Some Nexmark queries from the examples, rewritten in the long form of the job API, in which each
 * step is an explicit operator. {@code bin/bench forms} compares them with the originals. This
 * package has the same name as the package of the originals, so that both versions can share their
 * aggregates and result types.
 */
@NullMarked
package io.cairn.examples.nexmark;

import org.jspecify.annotations.NullMarked;

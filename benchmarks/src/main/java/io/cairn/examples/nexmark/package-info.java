/**
 * Some example queries, rewritten in the long form of the job API for {@code bin/bench forms}. This
 * package has the same name as the examples' package, so that the long and the short form can share
 * their aggregates and result types.
 */
@NullMarked
package io.cairn.examples.nexmark;

import org.jspecify.annotations.NullMarked;

/**
 * The checkers, which test invariants against histories, API answers and files. They inject no
 * faults. Each checker returns a {@link io.cairn.chaos.check.Verdict}.
 */
@NullMarked
package io.cairn.chaos.check;

import org.jspecify.annotations.NullMarked;

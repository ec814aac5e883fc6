/**
 * What is judged after a run, from histories, answers and files. It strikes nothing. Each class
 * gives a {@link io.cairn.chaos.check.Verdict}.
 */
@NullMarked
package io.cairn.chaos.check;

import org.jspecify.annotations.NullMarked;

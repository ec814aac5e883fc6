/**
 * Guesses the columns, types and settings of a file that has no record class yet, for {@code cairn
 * file show}. Running jobs do not use this package.
 *
 * <p>Begin reading at {@code GuessedFile}. There is one class for the columns of each format, and
 * {@code JavaSource} generates the record class.
 */
@Internal
@NullMarked
package io.cairn.formats.guess;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;

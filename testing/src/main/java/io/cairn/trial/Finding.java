package io.cairn.trial;

import java.util.Optional;

/** The message of a trial that has failed: a headline, followed by indented lines. */
record Finding(String text) {

  static Finding of(String headline) {
    return new Finding(headline);
  }

  /** Adds a line. */
  Finding with(String line) {
    return new Finding("%s%n  %s".formatted(text, line));
  }

  /** Adds the line that names the culprit and the cure, if they are known. */
  Finding because(Optional<String> reason) {
    return reason.map(known -> with("likely reason: " + known)).orElse(this);
  }

  AssertionError error() {
    return new AssertionError(text);
  }
}

package io.cairn.coordinator.session;

import io.cairn.process.text.PrivateText;
import java.util.List;

/**
 * Gives the texts of agents the marks of {@link PrivateText}. An agent says which ranges of a text
 * are public. Agents up to release 0.4.0 say nothing, so their texts are private.
 */
final class AgentTexts {
  private AgentTexts() {}

  /** Marks an error. If the agent names no public range, the exception's class is public. */
  static String error(String text, List<Integer> publicRanges) {
    return publicRanges.isEmpty() ? PrivateText.ofError(text) : PrivateText.of(text, publicRanges);
  }
}

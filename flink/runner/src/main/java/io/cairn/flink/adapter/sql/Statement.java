package io.cairn.flink.adapter.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One statement of a script.
 *
 * @param text the statement from its first token to its last one, without the final semicolon
 * @param line the line of the first token, counted from 1
 * @param column the column of the first token, counted from 1
 * @param tokens the tokens, of which there is at least one. Comments are not among them.
 */
record Statement(String text, int line, int column, List<Token> tokens) {

  /**
   * A word, a quoted text with its quotes, or any other single character.
   *
   * @param offset the index of the first character in the script
   */
  record Token(String text, int offset, int line) {
    boolean is(String word) {
      return text.equalsIgnoreCase(word);
    }

    boolean isLiteral() {
      return text.startsWith("'");
    }

    /** Returns the value of a string literal. */
    String value() {
      return text.substring(1, text.length() - 1).replace("''", "'");
    }
  }

  /** Returns whether the statement begins with these words. */
  boolean beginsWith(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (i >= tokens.size() || !tokens.get(i).is(words[i])) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the statement is a query, whose rows go to the client. */
  boolean isQuery() {
    Token first = tokens.get(beginsWith("EXECUTE") && tokens.size() > 1 ? 1 : 0);
    return Stream.of("SELECT", "WITH", "VALUES", "TABLE", "(").anyMatch(first::is);
  }

  /** Returns whether the statement consists of these words. */
  boolean is(String... words) {
    return tokens.size() == words.length && beginsWith(words);
  }

  /**
   * Returns the text, padded with white space so that it begins at the same line and column as in
   * the script. The positions in Flink's error messages are then those of the script.
   */
  String inPlace() {
    return "\n".repeat(line - 1) + " ".repeat(column - 1) + text;
  }

  /** Returns each {@code 'key' = 'value'}, which is how SQL gives options and settings. */
  List<Map.Entry<Token, Token>> options() {
    List<Map.Entry<Token, Token>> options = new ArrayList<>();
    for (int i = 0; i + 2 < tokens.size(); i++) {
      if (tokens.get(i).isLiteral() && tokens.get(i + 1).is("=") && tokens.get(i + 2).isLiteral()) {
        options.add(Map.entry(tokens.get(i), tokens.get(i + 2)));
      }
    }
    return options;
  }

  /** Returns the largest number of parentheses that are open at once. */
  int depth() {
    int open = 0;
    int deepest = 0;
    for (Token token : tokens) {
      open += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      deepest = Math.max(deepest, open);
    }
    return deepest;
  }
}

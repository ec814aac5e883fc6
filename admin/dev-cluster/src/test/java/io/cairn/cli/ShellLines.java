package io.cairn.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * Takes the simple commands out of a piece of shell: enough of its grammar for documents. Quotes
 * hold words together, {@code \} joins lines, {@code #} begins a comment; {@code ; & |} and line
 * ends end a command, and redirections are left out.
 */
final class ShellLines {
  private final List<List<String>> commands = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private List<String> words = new ArrayList<>();
  private boolean begun;
  private boolean redirected;

  private ShellLines() {}

  /** The words of each simple command, in order. */
  static List<List<String>> commands(String shell) {
    ShellLines lines = new ShellLines();
    lines.read(shell.replace("\\\n", " "));
    return lines.commands;
  }

  /** What follows the word {@code cairn} in each command that calls it, also through others. */
  static List<List<String>> cairn(String shell) {
    List<List<String>> found = new ArrayList<>();
    for (List<String> words : commands(shell)) {
      int at = 0;
      while (at < words.size() && !words.get(at).matches("(\\S*/)?cairn")) {
        if (words.get(at).equals("-c") && at + 1 < words.size()) {
          found.addAll(cairn(words.get(at + 1)));
        }
        at++;
      }
      // For Helm, the word is the name of a release.
      if (at < words.size() && !words.get(0).equals("helm")) {
        found.add(words.subList(at + 1, words.size()));
      }
    }
    return found;
  }

  private void read(String shell) {
    char quote = 0;
    for (int i = 0; i < shell.length(); i++) {
      char c = shell.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
        if (c != quote && quote != 0) {
          word.append(c);
        }
      } else if (c == '\'' || c == '"') {
        quote = c;
        begun = true;
      } else if (c == '#' && !begun) {
        int end = shell.indexOf('\n', i);
        i = end < 0 ? shell.length() : end - 1;
      } else if (c == '\n' || c == ';' || c == '&' || c == '|') {
        endCommand();
      } else if (c == '>' || c == '<') {
        endWord();
        redirected = true;
      } else if (Character.isWhitespace(c)) {
        endWord();
      } else {
        word.append(c);
        begun = true;
      }
    }
    endCommand();
  }

  private void endWord() {
    if (begun && !redirected) {
      words.add(word.toString());
    }
    redirected &= !begun;
    word.setLength(0);
    begun = false;
  }

  private void endCommand() {
    endWord();
    redirected = false;
    if (!words.isEmpty()) {
      commands.add(words);
      words = new ArrayList<>();
    }
  }
}

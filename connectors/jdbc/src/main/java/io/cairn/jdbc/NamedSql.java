package io.cairn.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An SQL statement whose parameters have names, such as {@code :amount}. Quoted text, comments and
 * PostgreSQL's {@code ::type} casts are left unchanged.
 *
 * @param sql the statement with a question mark for each parameter, as JDBC requires
 * @param names the parameter names in order; a name may occur more than once
 */
record NamedSql(String sql, List<String> names) {
  private static final Pattern PARTS =
      Pattern.compile(
          "'(?:[^']|'')*'" // a string literal
              + "|\"(?:[^\"]|\"\")*\"" // a quoted identifier
              + "|--[^\\n]*|/\\*(?s:.*?)\\*/" // comments
              + "|::"
              + "|:([A-Za-z_][A-Za-z0-9_]*)");

  static NamedSql parse(String sql) {
    List<String> names = new ArrayList<>();
    StringBuilder plain = new StringBuilder();
    Matcher parts = PARTS.matcher(sql);
    while (parts.find()) {
      String name = parts.group(1);
      if (name == null) {
        parts.appendReplacement(plain, Matcher.quoteReplacement(parts.group()));
      } else {
        names.add(name);
        parts.appendReplacement(plain, "?");
      }
    }
    return new NamedSql(parts.appendTail(plain).toString(), List.copyOf(names));
  }
}

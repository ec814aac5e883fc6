package io.cairn.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pieces of docs/tutorial.md that its reader copies. Tests take them from the page itself, so
 * that they check exactly what the reader sees.
 *
 * @param job the source of the job's class
 * @param dependencies the elements that the reader adds to the project's pom.xml
 * @param createTable the SQL statement that creates the job's table
 */
record Tutorial(String job, String dependencies, String createTable) {
  static final String JOB_CLASS = "org.stations.StationTotals";

  static Tutorial read() throws IOException {
    String page = Files.readString(Path.of("../../docs/tutorial.md"));
    return new Tutorial(
        find(page, "(?s)```java\n(.*?)```"),
        find(page, "(?s)```xml\n(.*?)```"),
        find(page, "'(create table .*)'"));
  }

  private static String find(String page, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(page);
    if (!matcher.find()) {
      throw new AssertionError("docs/tutorial.md has nothing that matches " + pattern);
    }
    return matcher.group(1);
  }
}

package io.cairn.examples.flights;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The result of checking an input file before a job reads it.
 *
 * @param flights the number of lines that can be parsed, which is at least 1
 * @param brokenLines the number of lines that cannot be parsed; 0 if the policy was to fail
 * @param firstBroken the number of the first bad line and what is wrong with it, or empty if there
 *     is none
 */
public record FlightsCsv(long flights, long brokenLines, String firstBroken) {

  /**
   * Reads a file once, so that a mistake is reported before any process is started.
   *
   * @param policy what to do about a line that cannot be parsed
   * @throws FlightsCsvException if the file is missing or empty, lacks a column, holds no flight,
   *     or has a bad line and the policy is to fail
   */
  public static FlightsCsv check(Path file, BadLinePolicy policy) throws FlightsCsvException {
    if (!Files.exists(file)) {
      throw new FlightsCsvException(file + ": there is no such file");
    }
    if (!Files.isRegularFile(file)) {
      throw new FlightsCsvException(file + ": this is a directory or a device, not a file");
    }
    Count count = new Count();
    try {
      if (Files.size(file) == 0) {
        throw new FlightsCsvException(file + ": it is empty");
      }
      FlightFile.forEach(file, flight -> count.flights++, count::broken);
    } catch (IOException e) {
      throw new FlightsCsvException(file + ": " + e.getMessage());
    }
    if (count.broken > 0 && policy == BadLinePolicy.FAIL) {
      throw new FlightsCsvException(
          file + ":" + count.firstBroken + " (bad records can be left out with the policy skip)");
    }
    if (count.flights == 0) {
      throw new FlightsCsvException(
          file + ": it holds no flight" + (count.broken > 0 ? ", only bad records" : ""));
    }
    return new FlightsCsv(count.flights, count.broken, count.firstBroken);
  }

  private static final class Count {
    private long flights;
    private long broken;
    private String firstBroken = "";

    void broken(long line, String why) {
      broken++;
      if (firstBroken.isEmpty()) {
        firstBroken = line + ": bad record: " + why;
      }
    }
  }
}

package io.cairn.benchmarks.takeover;

/**
 * One line of the output of a {@link Workload}. The times are those of the wall clock.
 *
 * @param number the number that was processed
 * @param previous the number that its key held before, or -1 if it held none
 * @param instance the instance of the keyed task
 * @param openedMillis when the task was opened, which identifies the attempt
 * @param processedMillis when the task processed the number
 */
public record OutputLine(
    long number, long previous, int instance, long openedMillis, long processedMillis) {

  static OutputLine parse(String text) {
    String[] words = text.split(" ", -1);
    return new OutputLine(
        Long.parseLong(words[0]),
        Long.parseLong(words[1]),
        Integer.parseInt(words[2]),
        Long.parseLong(words[3]),
        Long.parseLong(words[4]));
  }

  /** Returns the line as the sink writes it. */
  public String text() {
    return number + " " + previous + " " + instance + " " + openedMillis + " " + processedMillis;
  }
}

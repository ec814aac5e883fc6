package io.cairn.examples.flights.verdict;

/**
 * The values in the final line of a key.
 *
 * @param count the number of flights
 * @param total the sum of their delays in minutes
 * @param late the number of flights with a delay of more than 15 minutes
 * @param lateShare {@code late / count}, rounded down to four decimals
 * @param worst the five greatest delays in descending order, separated by spaces
 */
public record FinalValues(long count, long total, long late, String lateShare, String worst) {

  @Override
  public String toString() {
    return count + "," + total + "," + late + "," + lateShare + "," + worst;
  }
}

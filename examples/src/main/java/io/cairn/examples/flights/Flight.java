package io.cairn.examples.flights;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.files.ReadFormat;
import io.cairn.formats.Csv;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDateTime;

/**
 * One flight, which is a row of the input file.
 *
 * @param departureLocal the local time at the origin, as {@code yyyy-MM-ddTHH:mm}
 * @param delayMinutes the delay, which is negative if the flight left early
 * @param distanceMiles the distance, which is above 0
 * @param origin an airport code of three capital letters
 * @param destination an airport code of three capital letters
 */
public record Flight(
    String departureLocal, int delayMinutes, int distanceMiles, String origin, String destination) {

  /** The format of the input file: CSV with a column for each component. */
  public static final ReadFormat<Flight> FORMAT = Csv.of(Flight.class).as(Flight::checked);

  /** A flight is late if its delay is greater than this. */
  public static final int LATE_ABOVE_MINUTES = 15;

  /** The serializer for flights that are sent between tasks. */
  static final Serializer<Flight> SERIALIZER =
      Serializers.of("flight/1", Flight::write, Flight::read);

  private static final int MAX_DELAY_MINUTES = 10_000;
  private static final int MAX_DISTANCE_MILES = 30_000;
  private static final String DEPARTURE = "0000-00-00T00:00";

  /**
   * Returns this flight with its departure time in the standard spelling.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the column
   */
  private Flight checked() {
    within("delay_minutes", delayMinutes, -MAX_DELAY_MINUTES, MAX_DELAY_MINUTES);
    within("distance_miles", distanceMiles, 1, MAX_DISTANCE_MILES);
    airport("origin", origin);
    airport("destination", destination);
    String departure = departure(departureLocal);
    return departure.equals(departureLocal)
        ? this
        : new Flight(departure, delayMinutes, distanceMiles, origin, destination);
  }

  /** Returns the key of the flight's route, such as {@code DTW-LAS}. */
  public String route() {
    return origin + "-" + destination;
  }

  /** Returns whether the flight left more than {@value #LATE_ABOVE_MINUTES} minutes late. */
  public boolean late() {
    return delayMinutes > LATE_ABOVE_MINUTES;
  }

  private static String departure(String cell) {
    String field = cell.strip().replace(' ', 'T');
    if (isShapedAsDeparture(field)) {
      try {
        var unused =
            LocalDateTime.of(
                Integer.parseInt(field, 0, 4, 10),
                Integer.parseInt(field, 5, 7, 10),
                Integer.parseInt(field, 8, 10, 10),
                Integer.parseInt(field, 11, 13, 10),
                Integer.parseInt(field, 14, 16, 10));
        return field;
      } catch (DateTimeException e) {
        // An impossible date gets the same message as a malformed one, below.
      }
    }
    throw new IllegalArgumentException(
        "departure_local is '" + field + "', not a time like 2001-01-31T23:59");
  }

  /**
   * Checks the format of a departure time by hand, because Java's date parser would dominate the
   * cost of parsing a line.
   */
  private static boolean isShapedAsDeparture(String field) {
    boolean shaped = field.length() == DEPARTURE.length();
    for (int i = 0; shaped && i < field.length(); i++) {
      char wanted = DEPARTURE.charAt(i);
      char found = field.charAt(i);
      shaped =
          wanted == '0' ? found >= '0' && found <= '9' : Character.toUpperCase(found) == wanted;
    }
    return shaped;
  }

  private static void within(String column, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          column + " is '" + value + "', not a whole number from " + min + " to " + max);
    }
  }

  private static void airport(String column, String field) {
    boolean code = field.length() == 3;
    for (int i = 0; code && i < field.length(); i++) {
      code = field.charAt(i) >= 'A' && field.charAt(i) <= 'Z';
    }
    if (!code) {
      throw new IllegalArgumentException(
          column + " is '" + field + "', not an airport code of three capital letters");
    }
  }

  private static void write(Flight flight, DataOutput out) throws IOException {
    out.writeUTF(flight.departureLocal);
    out.writeInt(flight.delayMinutes);
    out.writeInt(flight.distanceMiles);
    out.writeUTF(flight.origin);
    out.writeUTF(flight.destination);
  }

  private static Flight read(DataInput in) throws IOException {
    return new Flight(in.readUTF(), in.readInt(), in.readInt(), in.readUTF(), in.readUTF());
  }
}

package io.cairn.examples.flights;

import io.cairn.formats.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads a file of flights outside of a job, in the same format as the job does. */
public final class FlightFile {

  private FlightFile() {}

  /** Receives the lines that cannot be parsed as a flight. */
  @FunctionalInterface
  public interface Broken {
    /** Receives the number of such a line, and a description of what is wrong with it. */
    void line(long number, String why);
  }

  /** Passes each flight and each bad line of the file to its consumer, in the order of the file. */
  public static void forEach(Path file, Consumer<Flight> flights, Broken broken)
      throws IOException {
    Records.forEach(
        file,
        Flight.FORMAT,
        new Records.Visitor<>() {
          @Override
          public void record(Flight flight) {
            flights.accept(flight);
          }

          @Override
          public void broken(long line, String why) {
            broken.line(line, why);
          }
        });
  }
}

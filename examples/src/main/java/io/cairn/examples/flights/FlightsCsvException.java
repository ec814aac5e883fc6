package io.cairn.examples.flights;

/** Thrown if an input file cannot be used. The message names the file, the line and the reason. */
public final class FlightsCsvException extends Exception {
  private static final long serialVersionUID = 1L;

  FlightsCsvException(String message) {
    super(message);
  }
}

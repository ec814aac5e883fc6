package io.cairn.examples.flights;

import java.util.Locale;

/** The keys by which flights are grouped. */
enum KeyKind {
  /** The key is the airport of origin. */
  AIRPORT,
  /** The key is the pair of origin and destination. */
  ROUTE;

  String keyOf(Flight flight) {
    return this == AIRPORT ? flight.origin() : flight.route();
  }

  /** Returns the name that operator ids and result lines use. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

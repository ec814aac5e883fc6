package io.cairn.chaos.nemesis;

/** What a scene has only when a fault that needs it is asked for. */
public enum Need {
  /** Every connection between processes goes through a network that can fail. */
  NETWORK("network that can fail"),

  /** Coordinators go by wall clocks that can be set. */
  CLOCKS("clocks that can be set"),

  /** Coordinators and agents have small disks of their own, which can be full and can fail. */
  DISKS("disks that can fail"),

  /** The store has servers. */
  HDFS("servers of a store"),

  /** Jobs reach a Kafka and a PostgreSQL that can fail. */
  SERVERS("Kafka and PostgreSQL");

  private final String words;

  Need(String words) {
    this.words = words;
  }

  /** What it is, for a message. */
  public String words() {
    return words;
  }
}

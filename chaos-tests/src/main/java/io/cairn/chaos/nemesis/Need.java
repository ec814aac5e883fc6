package io.cairn.chaos.nemesis;

/** An optional feature of the test cluster. The harness sets it up only if the run needs it. */
public enum Need {
  /** Every connection between the processes passes through a proxy that can inject faults. */
  NETWORK("network that can fail"),

  /** The coordinators use wall clocks that the harness can change. */
  CLOCKS("clocks that can be set"),

  /** Each coordinator and agent has its own small disk, which can be filled or made to fail. */
  DISKS("disks that can fail"),

  /** The blob store is HDFS, whose servers can be killed. */
  HDFS("servers of a store"),

  /** The blob store is an HDFS with two NameNodes and three DataNodes. */
  HDFS_PAIR("highly available HDFS"),
  /** Jobs use a Kafka broker and a PostgreSQL server that can be made to fail. */
  SERVERS("Kafka and PostgreSQL");

  private final String description;

  Need(String description) {
    this.description = description;
  }

  /** Returns a description for error messages. */
  public String description() {
    return description;
  }
}

package io.cairn.chaos.gray;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The faults of the suite. {@link Injector} says how each is made. */
enum GrayFault {
  LEADER_DISK_HANGS(Victim.LEADER, Part.DISK),
  LEADER_DISK_SLOW(Victim.LEADER, Part.DISK),
  LEADER_DISK_READ_ONLY(Victim.LEADER, Part.DISK),
  LEADER_CUT_FROM_STORE(Victim.LEADER, Part.STORE),
  LEADER_LOG_BLOCKS(Victim.LEADER, Part.LOG),
  AGENT_DISK_HANGS(Victim.AGENT, Part.DISK),
  AGENT_DISK_SLOW(Victim.AGENT, Part.DISK),
  AGENT_DISK_READ_ONLY(Victim.AGENT, Part.DISK),
  AGENT_CUT_FROM_STORE(Victim.AGENT, Part.STORE),
  AGENT_LOG_BLOCKS(Victim.AGENT, Part.LOG),
  LINKS_DROP_ALL(Victim.AGENT, Part.LINKS),
  LINKS_DROP_LARGE(Victim.AGENT, Part.LINKS),
  BAD_AGENT(Victim.AGENT, Part.JOB),
  BUSY_MACHINE(Victim.NOBODY, Part.PROCESSOR),
  SLOW_WORKLOAD(Victim.NOBODY, Part.JOB),
  STORE_OUTAGE(Victim.NOBODY, Part.STORE),
  STORE_REFUSES_HALF(Victim.NOBODY, Part.STORE),
  JOB_FAILS_EVERYWHERE(Victim.NOBODY, Part.JOB);

  /** The member that a fault makes sick. What troubles all members makes nobody sick. */
  enum Victim {
    LEADER,
    AGENT,
    NOBODY
  }

  /** What a fault affects. */
  enum Part {
    DISK,
    STORE,
    LOG,
    LINKS,
    JOB,
    PROCESSOR
  }

  final Victim victim;
  final Part part;

  GrayFault(Victim victim, Part part) {
    this.victim = victim;
    this.part = part;
  }

  /** Returns the faults that make one member sick. */
  static List<GrayFault> sicknesses() {
    return Stream.of(values()).filter(one -> one.victim != Victim.NOBODY).toList();
  }

  /** Parses the faults of one round, which are written as {@code A} or {@code A+B}. */
  static List<GrayFault> parse(String round) {
    List<GrayFault> faults = Stream.of(round.split("\\+", -1)).map(GrayFault::named).toList();
    if (faults.size() > 2 || (faults.size() == 2 && !faults.get(0).pairsWith(faults.get(1)))) {
      throw new IllegalArgumentException(
          "'"
              + round
              + "' is no pair; join two faults of different members, or of different parts of one");
    }
    return faults;
  }

  private static GrayFault named(String name) {
    return Stream.of(values())
        .filter(one -> one.toString().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no gray fault '" + name + "'; there are " + List.of(values())));
  }

  boolean pairsWith(GrayFault other) {
    return victim != Victim.NOBODY
        && other.victim != Victim.NOBODY
        && (victim != other.victim || part != other.part);
  }

  boolean slowsDisk() {
    return this == LEADER_DISK_SLOW || this == AGENT_DISK_SLOW;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

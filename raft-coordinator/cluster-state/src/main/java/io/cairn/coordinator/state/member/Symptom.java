package io.cairn.coordinator.state.member;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Locale;

/** A way in which a member of the cluster can be sick although it sends heartbeats. */
public enum Symptom implements Coded {
  /** Its disk refuses writes, is slow, or hangs. */
  DISK,
  /** It cannot use the blob store. */
  STORE,
  /** One of its essential threads stands still. */
  THREADS,
  /** Its links to other agents drop packets. */
  LINKS,
  /** Its snapshots of a job do not reach the blob store. */
  SNAPSHOTS,
  /** The tasks of a job fail on it. */
  FAILURES,
  /** Its disk is nearly full, or was so recently. */
  SPACE,
  /** Its jobs have used up something that they share, such as its file descriptors. */
  @Field(level = RuleLevel.CAREFUL_HEALING)
  RESOURCES;

  /** Returns whether the member has measured this itself. The other symptoms are suspicions. */
  public boolean isProbed() {
    return this == DISK || this == STORE || this == THREADS;
  }

  /** Returns the name that the HTTP API, the metrics and the histories use. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

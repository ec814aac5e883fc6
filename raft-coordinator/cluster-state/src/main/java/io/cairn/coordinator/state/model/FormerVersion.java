package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A version of a job that an upgrade has replaced, or that was rolled back. It is kept because
 * checkpoints that it took are still known. This class is immutable.
 *
 * @param spec the specification that the version had last
 * @param scale the parallelisms that it had before that
 * @param replaced whether an upgrade has been done since. The job's code then differs from the code
 *     that wrote the checkpoints
 * @param dropped the operators and states of this version that those upgrades have discarded
 * @param abandoned whether the job has returned to a cut, and does not descend from this version
 */
public record FormerVersion(
    @Field(1) JobSpec spec,
    @Field(value = 2, sparse = true) JobScale scale,
    @Field(3) boolean replaced,
    @Field(4) SortedSet<String> dropped,
    @Field(value = 5, level = RuleLevel.SAFE_CHANGES) boolean abandoned) {

  /** The most bytes that an operator, an edge, a library or a dropped name takes when stored. */
  private static final int ELEMENT_BYTES = 400;

  private static final int BYTES_PER_CHARACTER = 3;

  /** Copies the set. */
  public FormerVersion {
    dropped = Collections.unmodifiableSortedSet(new TreeSet<>(dropped));
  }

  /** Returns the specification that one of this version's attempts had. */
  JobSpec specOf(Attempt attempt) {
    return spec.withGraph(scale.graphOf(attempt, spec.graph()));
  }

  /** Returns a copy that records a later upgrade, which has dropped these operators and states. */
  FormerVersion replacedWithout(List<String> more) {
    TreeSet<String> all = new TreeSet<>(dropped);
    more.stream()
        .filter(each -> spec.graph().operator(RestoreWish.operatorOf(each)) != null)
        .forEach(all::add);
    return new FormerVersion(spec, scale, true, all, abandoned);
  }

  /** Returns a copy whose later upgrades have dropped only these operators and states. */
  FormerVersion withDropped(SortedSet<String> now) {
    return new FormerVersion(spec, scale, replaced, now, abandoned);
  }

  FormerVersion withAbandoned(boolean now) {
    return new FormerVersion(spec, scale, replaced, dropped, now);
  }

  /** Returns a generous estimate of the bytes that this version takes in a Raft snapshot. */
  long estimatedBytes() {
    return estimatedBytes(spec, dropped.size() + scale.former().size());
  }

  /** Estimates the size of a specification that is stored with some further names or rows. */
  static long estimatedBytes(JobSpec spec, int further) {
    long characters = spec.entryClass().length();
    for (Map.Entry<String, String> argument : spec.arguments().entrySet()) {
      characters += argument.getKey().length() + argument.getValue().length();
    }
    long elements = (long) spec.graph().operators().size() + spec.graph().edges().size();
    elements += spec.libraries().size() + further;
    return BYTES_PER_CHARACTER * characters + ELEMENT_BYTES * elements;
  }

  void addTo(Hash64 hash) {
    scale.addTo(hash.add(spec.computeHash()).add(replaced));
    dropped.forEach(hash::add);
    hash.add(dropped.size());
    if (abandoned) {
      hash.add("abandoned");
    }
  }
}

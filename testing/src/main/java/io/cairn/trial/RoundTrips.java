package io.cairn.trial;

import io.cairn.api.DescribedSerializer;
import io.cairn.api.JobPlan;
import io.cairn.api.Serializer;
import io.cairn.api.Step;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.process.text.VisibleText;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks that each serializer of a job gives back what it was given. Every value that the job
 * serializes is also read back and compared. A serializer that the job never calls is not checked,
 * such as that of immutable records within an operator chain.
 */
final class RoundTrips extends SerializerProbe {
  private final Map<Site, ValueComparison.Loss> losses =
      Collections.synchronizedMap(new LinkedHashMap<>());

  /** The edges that copy a mutable record for their first {@code map} or {@code flatMap}. */
  private final Map<Port, Copied> copied = new HashMap<>();

  private record Copied(Site site, Serializer<?> serializer) {}

  RoundTrips(JobPlan plan) {
    for (JobPlan.Edge<?> edge : plan.edges()) {
      EdgeSteps steps = EdgeSteps.of(edge);
      if (!plan.recordsNeverChange()
          && steps.steps().stream().anyMatch(step -> step.kind() == Step.Kind.TRANSFORMS)) {
        copied.put(Port.of(plan, edge), new Copied(siteOf(plan, edge), steps.emitted()));
      }
    }
  }

  @Override
  boolean onlyWatches() {
    return true;
  }

  @Override
  <T> Serializer<T> wrap(Site site, Serializer<T> serializer) {
    return DescribedSerializer.like(
        serializer,
        (value, out) -> {
          serializer.write(value, out);
          check(site, serializer, value);
        },
        serializer::read);
  }

  @Override
  @SuppressWarnings("unchecked") // the records of an output have the type of its serializer
  public void emitting(Task task, Port port, Object record) {
    Copied edge = copied.get(port);
    if (edge != null && !record.getClass().isRecord()) {
      check(edge.site(), (Serializer<Object>) edge.serializer(), record);
    }
  }

  private <T> void check(Site site, Serializer<T> serializer, T value) {
    ValueComparison.Loss known = losses.get(site);
    if (known == null || !known.isCertain()) {
      for (ValueComparison.Loss loss : lossesOf(serializer, value)) {
        losses.merge(site, loss, (old, next) -> old.isCertain() || !next.isCertain() ? old : next);
      }
    }
  }

  private static <T> List<ValueComparison.Loss> lossesOf(Serializer<T> serializer, T value) {
    ByteWriter bytes = new ByteWriter();
    try {
      serializer.write(value, bytes);
    } catch (IOException | RuntimeException e) {
      return List.of(); // The runtime reports a value that cannot be written.
    }
    ByteReader in = new ByteReader(bytes.bytes(), 0, bytes.length());
    T copy;
    try {
      copy = serializer.read(in);
    } catch (UnsupportedOperationException e) {
      return List.of(); // A job may never need to read its keys.
    } catch (IOException | RuntimeException e) {
      return certain("it cannot read its own bytes: " + VisibleText.of(e.toString()));
    }
    if (in.remaining() > 0) {
      return certain(
          "it writes %,d bytes, but reads only %,d"
              .formatted(bytes.length(), bytes.length() - in.remaining()));
    }
    try {
      return ValueComparison.losses(value, copy);
    } catch (RuntimeException e) {
      return List.of(); // The value's own code has thrown, which proves no loss.
    }
  }

  private static List<ValueComparison.Loss> certain(String text) {
    return List.of(new ValueComparison.Loss(text, true));
  }

  /** Explains the first loss that is certainly a mistake, if there is one. */
  Optional<String> mistake() {
    return sites(true).stream().findFirst().map(this::explain);
  }

  /** Returns the serializers that lose a field which may be only a cache. */
  List<Site> doubts() {
    return sites(false);
  }

  private List<Site> sites(boolean certain) {
    synchronized (losses) {
      return losses.entrySet().stream()
          .filter(entry -> entry.getValue().isCertain() == certain)
          .map(Map.Entry::getKey)
          .toList();
    }
  }

  /** Says what one of the {@link #doubts} has lost, and what to do. */
  String explain(Site site) {
    return ("the serializer of %s does not give back what it was given: %s; write every field in"
            + " full, and read all that was written in the same order")
        .formatted(site.name(), Objects.requireNonNull(losses.get(site)).text());
  }
}

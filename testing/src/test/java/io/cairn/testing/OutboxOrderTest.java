package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.api.Serializers;
import io.cairn.api.outbox.Outbox;
import io.cairn.api.outbox.OutboxStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attempts follow each other while the store is away: it gets their output in that order. */
class OutboxOrderTest {
  @TempDir Path directory;
  private final List<String> taken = new ArrayList<>();
  private final Map<String, Long> marks = new HashMap<>();

  /** What the instances of the newest attempt have to do at the store. */
  private final List<DeferredSinkCalls> sinkCalls = new ArrayList<>();

  private int checkpoints;

  private final class Noting implements OutboxStore<String> {
    @Override
    public OptionalLong takeOver(String outbox) {
      return OptionalLong.of(marks.getOrDefault(outbox, 0L));
    }

    @Override
    public boolean has(Map<String, Long> batches) {
      return batches.entrySet().stream()
          .allMatch(batch -> marks.getOrDefault(batch.getKey(), 0L) >= batch.getValue());
    }

    @Override
    public void write(String outbox, long batch, Iterable<String> records) {
      records.forEach(taken::add);
      marks.put(outbox, batch);
    }

    @Override
    public void close() {}
  }

  /** Goes on from the newest checkpoint. */
  private Instances<SinkTaskCode<String>> start(String cluster, long attempt, int parallelism)
      throws Exception {
    return start(cluster, attempt, parallelism, InheritedStates.KEPT);
  }

  private Instances<SinkTaskCode<String>> start(
      String cluster, long attempt, int parallelism, InheritedStates inherited) throws Exception {
    sinkCalls.clear();
    Instances.Start<SinkTaskCode<String>> start =
        new Instances.Start<>(
            directory.resolve("state-" + checkpoints),
            context -> {
              DeferredSinkCalls late = new DeferredSinkCalls(new Random(1));
              sinkCalls.add(late);
              return new SinkTaskCode<>(
                  () -> new Outbox<>(record -> record, Serializers.string(), new Noting()),
                  context,
                  context.store().operatorState(),
                  0,
                  committed -> {},
                  Optional.of(new SinkTaskCode.Spooling(directory.resolve("spool"), late)));
            },
            parallelism,
            attempt,
            inherited);
    return checkpoints == 0
        ? Instances.fresh(start.ofCluster(cluster))
        : Instances.restored(start.ofCluster(cluster), directory.resolve("" + checkpoints));
  }

  private void stage(Instances<SinkTaskCode<String>> instances, int instance, String record)
      throws Exception {
    instances.codes().get(instance).record(record);
    checkpoints++;
    instances.save(checkpoints, directory.resolve("" + checkpoints));
    for (SinkTaskCode<String> code : instances.codes()) {
      code.completed(checkpoints);
    }
  }

  private void stageAndEnd(Instances<SinkTaskCode<String>> instances, int instance, String record)
      throws Exception {
    stage(instances, instance, record);
    instances.close();
  }

  @Test
  void olderAttemptsComeFirstWhateverTheyAreCalled() throws Exception {
    stageAndEnd(start("west", 9, 1), 0, "first");
    stageAndEnd(start("west", 10, 1), 0, "second");
    stageAndEnd(start("east", 1, 1), 0, "third");
    stageAndEnd(start("north", 1, 1), 0, "fourth");

    Instances<SinkTaskCode<String>> last = start("north", 2, 1);
    stage(last, 0, "fifth");
    sinkCalls.get(0).makeAll();
    last.close();

    assertEquals(List.of("first", "second", "third", "fourth", "fifth"), taken);
  }

  @Test
  void anInstanceWaitsForWhatAnotherHasOfOlderAttempts() throws Exception {
    stageAndEnd(start("west", 1, 1), 0, "first");
    stageAndEnd(start("west", 2, 2), 1, "second");

    Instances<SinkTaskCode<String>> last = start("west", 3, 2);
    stage(last, 1, "third");
    assertThrows(IOException.class, sinkCalls.get(1)::makeAll);
    assertEquals(List.of(), taken);
    sinkCalls.get(0).makeAll();
    sinkCalls.get(1).makeAll();
    last.close();

    assertEquals(List.of("first", "second", "third"), taken);
  }

  @Test
  void nobodyWaitsForWhatWasDropped() throws Exception {
    stageAndEnd(start("west", 1, 2), 1, "dropped");

    var dropping = new InheritedStates(true, Set.of(Instances.OPERATOR + "/outbox"));
    Instances<SinkTaskCode<String>> last = start("west", 2, 1, dropping);
    stage(last, 0, "new");
    sinkCalls.get(0).makeAll();
    last.close();

    assertEquals(List.of("new"), taken);
  }

  @Test
  void whatIsGatheredInOneInstanceComesInItsOrder() throws Exception {
    stageAndEnd(start("west", 1, 2), 1, "first");
    stageAndEnd(start("west", 2, 3), 0, "second");
    stageAndEnd(start("west", 3, 2), 1, "third");

    Instances<SinkTaskCode<String>> last = start("west", 4, 1);
    sinkCalls.get(0).makeAll();
    last.close();

    assertEquals(List.of("first", "second", "third"), taken);
  }
}

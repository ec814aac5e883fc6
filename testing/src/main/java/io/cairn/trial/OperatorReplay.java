package io.cairn.trial;

import io.cairn.api.DeadLetter;
import io.cairn.api.Serializer;
import io.cairn.testing.OperatorRun;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs one operator in isolation, on the records that it has read in the job.
 *
 * @param results the serializer of the operator's main output, or null if nothing reads it
 */
record OperatorReplay(Maker maker, List<Samples.Timed> records, @Nullable Serializer<?> results) {

  /** Opens a new instance of the operator. */
  interface Maker {
    OperatorRun<Object, Object> make() throws Exception;
  }

  /** Returns what the operator emits without a failure. */
  List<Sample> withoutFailure() throws Exception {
    try (OperatorRun<Object, Object> run = maker.make()) {
      process(run, records);
      return finish(run);
    }
  }

  /**
   * Returns what the operator emits if it fails once, and is restored from a checkpoint that was
   * taken halfway through the input.
   */
  List<Sample> withFailure() throws Exception {
    int middle = records.size() / 2;
    try (OperatorRun<Object, Object> run = maker.make()) {
      process(run, records.subList(0, middle));
      run.checkpoint();
      process(run, records.subList(middle, middle + (records.size() - middle) / 2));
      run.fail();
      process(run, records.subList(middle, records.size()));
      return finish(run);
    }
  }

  private static void process(OperatorRun<Object, Object> run, List<Samples.Timed> some)
      throws Exception {
    for (Samples.Timed record : some) {
      run.processAt(record.sample().record(), record.timestampMillis());
    }
  }

  /**
   * Ends the input, which closes all windows. Returns one list with the emitted records, followed
   * by the dead letters.
   */
  private List<Sample> finish(OperatorRun<Object, Object> run) throws Exception {
    run.timeReaches(Long.MAX_VALUE);
    run.endOfInput();
    List<Sample> all = new ArrayList<>();
    run.emitted().forEach(record -> all.add(Sample.of(record, results)));
    // Compare only the reason. A dead letter's text is the record's toString, which may contain an
    // identity hash code and so differ between replays.
    run.emitted(DeadLetter.OUTPUT)
        .forEach(letter -> all.add(Sample.of("rejected: " + letter.reason())));
    return all;
  }
}

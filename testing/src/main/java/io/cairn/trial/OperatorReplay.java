package io.cairn.trial;

import io.cairn.testing.OperatorRun;
import java.util.List;
import java.util.Optional;

/**
 * An operator that reads the same records again, alone.
 *
 * @param <T> what it reads
 * @param <R> what it emits
 */
record Repeated<T, R>(Maker<T, R> maker, List<T> records) {

  /** Makes a new one. */
  interface Maker<T, R> {
    OperatorRun<T, R> make() throws Exception;
  }

  /** What it emits if nothing happens. */
  List<String> straight() throws Exception {
    try (OperatorRun<T, R> run = maker.make()) {
      process(run, records);
      run.endOfInput();
      return shown(run);
    }
  }

  /** What it emits if it goes on from a checkpoint in the middle. */
  List<String> withFailure() throws Exception {
    int middle = records.size() / 2;
    try (OperatorRun<T, R> run = maker.make()) {
      process(run, records.subList(0, middle));
      run.checkpoint();
      process(run, records.subList(middle, middle + (records.size() - middle) / 2));
      run.fail();
      process(run, records.subList(middle, records.size()));
      run.endOfInput();
      return shown(run);
    }
  }

  @SuppressWarnings("unchecked")
  private void process(OperatorRun<T, R> run, List<T> some) throws Exception {
    for (T record : some) {
      run.process(record);
    }
  }

  private List<String> shown(OperatorRun<T, R> run) {
    return run.emitted().stream().map(String::valueOf).toList();
  }

  /** The first place where two runs differ. */
  static Optional<String> difference(List<String> one, List<String> other) {
    for (int i = 0; i < Math.max(one.size(), other.size()); i++) {
      String first = i < one.size() ? "'" + one.get(i) + "'" : "nothing";
      String second = i < other.size() ? "'" + other.get(i) + "'" : "nothing";
      if (!first.equals(second)) {
        return Optional.of("once " + first + ", once " + second);
      }
    }
    return Optional.empty();
  }
}

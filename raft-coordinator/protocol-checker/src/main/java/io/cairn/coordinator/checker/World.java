package io.cairn.coordinator.checker;

import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.JobCheckpoints;
import java.util.List;

/**
 * A state of the model.
 *
 * @param log the state of the protocol
 * @param attempt the job's newest attempt
 * @param facts everything else
 */
record World(Log log, int attempt, Facts facts) {
  static World initial() {
    return Leaders.observe(new World(Log.empty(), 1, Facts.none()).plus(new Fact.Started(1, 0)));
  }

  JobCheckpoints state() {
    return log.state();
  }

  boolean has(Fact fact) {
    return facts.has(fact);
  }

  <F extends Fact> List<F> all(Class<F> kind) {
    return facts.all(kind);
  }

  World plus(Fact fact) {
    return new World(log, attempt, facts.with(fact, true));
  }

  /** Appends a command to the log. The leader sees the result, and the store is checked. */
  World apply(Command command) {
    Log next = log.after(command);
    return next.equals(log)
        ? this
        : Store.checked(Leaders.observe(new World(next, attempt, facts)));
  }

  /** Returns whether the newest attempt runs, and has not been told to halt at a cut. */
  boolean isRunning() {
    for (Fact.Requested requested : all(Fact.Requested.class)) {
      if (requested.attempt() == attempt && requested.kind().isCut()) {
        return false;
      }
    }
    return !has(new Fact.Failed(attempt));
  }
}

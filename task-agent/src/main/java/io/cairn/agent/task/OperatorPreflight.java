package io.cairn.agent.task;

import io.cairn.api.CheckFinding;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.OperatorCode;
import io.cairn.api.Preflight;
import io.cairn.api.Sink;
import io.cairn.api.WakingOperator;
import io.cairn.api.files.TransactionalFileSink;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * Checks the new code of one operator before its job is upgraded. The code processes no record.
 *
 * <p>An operator declares its states in {@code open}, so it is opened on the given store and closed
 * again. A source or a sink is never opened, because a second instance could disturb the one that
 * is running. It is only asked for its {@link Preflight} check.
 */
public final class OperatorPreflight
    implements OperatorCode.Cases<Callable<OperatorPreflight.Passed>> {
  /** The names of the file sink's lists begin with this. */
  public static final String FILE_SINK_LISTS = "file-sink-";

  private final StoreContext context;
  private final InheritedStates inherited;

  /**
   * The result of a check that has found no obstacle.
   *
   * @param checked false if the code offers no check
   * @param warnings what the user should know nevertheless, one line each
   */
  public record Passed(boolean checked, List<String> warnings) {}

  private OperatorPreflight(StoreContext context, InheritedStates inherited) {
    this.context = context;
    this.inherited = inherited;
  }

  /**
   * Runs the check on the calling thread.
   *
   * @param context the context of the operator's first task, with a store that is discarded
   * @throws Exception whatever would keep the task from working
   */
  public static Passed run(TaskIdentity task, StoreContext context) throws Exception {
    InheritedStates inherited = task.spec().inherited();
    var unused = inherited.drop(task.node().id(), context.store());
    Passed passed = task.node().code().match(new OperatorPreflight(context, inherited)).call();
    KeyFingerprints.check(task, context).ifPresent(context::report);
    return passed;
  }

  @Override
  public <T> Callable<Passed> source(OperatorCode.OfSource<T> source) {
    return () -> ask(source.code().get());
  }

  @Override
  public <T> Callable<Passed> sink(OperatorCode.OfSink<T> sink) {
    return () -> {
      Sink<T> code = sink.code().get();
      if (code.writesAtOnce()) {
        context.report(
            CheckFinding.writesAtOnce(
                "it writes at once, so its output stays if the new version is rolled back"));
      }
      Passed passed = ask(code);
      refuseOtherSinksState(code);
      return passed;
    };
  }

  /**
   * Finds the state of a sink of another kind, which the task would refuse at its start. Most sinks
   * declare their states only in {@code open}, so this is limited to what is certain.
   */
  private void refuseOtherSinksState(Sink<?> code) {
    SortedSet<String> foreign = new TreeSet<>();
    Predicate<String> ofFiles = list -> list.startsWith(FILE_SINK_LISTS);
    if (context.states().serializers().containsKey(InheritedStates.OUTBOX)) {
      foreign.addAll(context.states().undeclaredLists().stream().filter(ofFiles).toList());
    } else if (code instanceof TransactionalFileSink<?>) {
      foreign.addAll(context.undeclaredStates());
      if (context.states().undeclaredLists().stream().noneMatch(ofFiles)) {
        foreign.addAll(context.states().undeclaredLists());
      }
    } else if (code.writesAtOnce() && code instanceof Preflight) {
      foreign.addAll(context.undeclaredStates());
    }
    InheritedStates.refuse(context, foreign);
  }

  @Override
  public <T, R> Callable<Passed> operator(OperatorCode.OfOperator<T, R> code) {
    return () -> {
      Operator<T, R> operator = code.code().get();
      if (operator instanceof WakingOperator<T, R> waking) {
        waking.wakeBy(() -> {});
      }
      return opened(() -> operator.open(context), operator::close);
    };
  }

  @Override
  public <K, T, R> Callable<Passed> keyed(OperatorCode.OfKeyed<K, T, R> code) {
    return () -> {
      KeyedOperator<K, T, R> operator = code.code().get();
      context.states().declareKeys(code.keyBy().serializer());
      return opened(() -> operator.open(context), operator::close);
    };
  }

  @Override
  public Callable<Passed> bare(OperatorCode.OfBare bare) {
    return () -> new Passed(false, List.of());
  }

  private interface Call {
    void run() throws Exception;
  }

  /** Opens an operator, and compares the states that it has declared with the stored ones. */
  private Passed opened(Call open, AutoCloseable operator) throws Exception {
    try (operator) {
      open.run();
      return new Passed(true, inherited.check(context));
    }
  }

  private Passed ask(Object code) throws Exception {
    if (code instanceof Preflight preflight) {
      preflight.preflight(context);
      context.findings().requireConsent();
    }
    return new Passed(code instanceof Preflight, List.of());
  }
}

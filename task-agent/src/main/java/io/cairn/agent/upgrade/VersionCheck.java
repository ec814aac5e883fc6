package io.cairn.agent.upgrade;

import io.cairn.agent.Directories;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.OperatorPreflight;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.CheckFinding;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.OperatorCode;
import io.cairn.api.OperatorKind;
import io.cairn.api.TaskMetrics;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.process.text.ShortLine;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.v1.JobCheck;
import io.cairn.protocol.v1.OperatorCheck;
import io.cairn.protocol.v1.OperatorSnapshot;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StoredOperator;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.StateOutline;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks a new version of a job, while the old one may be running. Each operator is tried on the
 * outline of its first task's state, so the check downloads no keyed state. This class is
 * thread-safe.
 */
public final class VersionCheck {
  /** This is longer than the connectors wait for a server, so that they can say what is wrong. */
  public static final Duration PATIENCE = Duration.ofSeconds(35);

  /** The most operators that are checked at once. It also limits the threads that may hang. */
  private static final int THREADS = 8;

  /** With 256 operators, all findings together still fit into a heartbeat. */
  private static final int MAX_DETAIL_CHARS = 2_000;

  private static final int MAX_FINDING_CHARS = 400;

  /** No job has this id, so what the code derives from it cannot collide with a running job. */
  private static final long JOB_ID = Long.MAX_VALUE;

  private static final StateOutline EMPTY =
      new StateOutline(null, new TreeMap<>(), new TreeMap<>());

  private final Surroundings host;
  private final Duration patience;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          5,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Daemons.named("job-check"));

  /**
   * What a check needs of the agent.
   *
   * @param work a directory for files that are useless after the process has ended
   */
  public record Surroundings(
      BlobStore store, StateResources resources, Map<String, String> hadoopSettings, Path work) {}

  public VersionCheck(Surroundings host, Duration patience) {
    this.host = host;
    this.patience = patience;
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Reads the outlines of the operators' states. Call this first, because a running job soon
   * deletes the checkpoint.
   */
  Map<String, StateOutline> outlines(JobCheck check) throws IOException {
    Map<String, StateOutline> outlines = new HashMap<>();
    for (OperatorSnapshot snapshot : check.getSnapshotsList()) {
      try (OperatorReader reader = reader(check, snapshot)) {
        OperatorReader.Task task = reader.task(0);
        outlines.put(
            snapshot.getOperator(),
            new StateOutline(
                task.keySchema(),
                task.schemas(),
                task.rows().operatorState(),
                new TreeMap<>(task.histories())));
      }
    }
    for (OperatorSnapshot snapshot : check.getOtherSnapshotsList()) {
      StateOutline first = outlines.get(snapshot.getOperator());
      // Each task rewrites the values of older schemas at its own pace.
      if (first != null && first.histories().values().stream().anyMatch(SchemaHistory::isTagged)) {
        try (OperatorReader reader = reader(check, snapshot)) {
          for (var other : reader.task(0).histories().entrySet()) {
            first
                .histories()
                .merge(other.getKey(), other.getValue(), (a, b) -> a.merge(b).orElse(a));
          }
        }
      }
    }
    return outlines;
  }

  /** Reads the unfinished work in the same checkpoint. */
  LossCheck losses(JobCheck check) throws IOException {
    return new LossCheck(host.store(), check.getRoot(), check.getChange());
  }

  private OperatorReader reader(JobCheck check, OperatorSnapshot snapshot) {
    var handles = List.of(SnapshotHandles.fromWire(snapshot.getHandle()));
    var operator = new StoredOperator(snapshot.getOperator(), 1, check.getRoot(), handles);
    return new OperatorReader(host.store(), operator, BlockCopies.none(), Map.of());
  }

  /**
   * Checks all operators, and returns their results in the order of the job's graph. Removed
   * operators follow if they hold unfinished work.
   */
  List<OperatorCheck> run(
      JobCheck check,
      JobDefinition definition,
      JobArguments arguments,
      Map<String, StateOutline> outlines,
      LossCheck losses)
      throws InterruptedException {
    AttemptSpec spec =
        spec(check, definition.withParallelism(check.getParallelismList()), arguments);
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    List<Callable<OperatorCheck>> work = new ArrayList<>();
    boolean bare = definition.plan().isBare();
    for (int index = 0; index < (bare ? 1 : definition.plan().nodes().size()); index++) {
      TaskIdentity task = TaskIdentity.of(spec, spec.definition().plan().firstTask(index));
      work.add(
          () ->
              bare
                  ? checkBare(task, outlines, loader)
                  : check(task, outlines.get(task.node().id()), loader, losses));
    }
    List<OperatorCheck> results = new ArrayList<>();
    for (Future<OperatorCheck> one :
        threads.invokeAll(work, patience.toMillis(), TimeUnit.MILLISECONDS)) {
      String id = definition.plan().nodes().get(results.size()).id();
      try {
        results.add(one.get());
      } catch (CancellationException e) {
        results.add(failed(id, "its check has not ended within " + patience.toSeconds() + " s"));
      } catch (ExecutionException e) {
        results.add(failed(id, describe(e.getCause() == null ? e : e.getCause())));
      }
    }
    threads.purge();
    results.addAll(losses.ofOthers(results.stream().map(OperatorCheck::getOperator).toList()));
    return results;
  }

  static AttemptSpec spec(JobCheck check, JobDefinition definition, JobArguments arguments) {
    TaskPlace nowhere = new TaskPlace("", new DataAddress("localhost", 1), 0);
    return new AttemptSpec(
        check.getClusterId(),
        JOB_ID,
        1,
        definition,
        arguments,
        0,
        true,
        Collections.nCopies(definition.plan().tasks(), nowhere),
        0,
        new InheritedStates(true, Set.copyOf(check.getDroppedStatesList()))
            .inRollback(check.getChange().getRollback())
            .ofContinuedCut(check.getCutContinued()),
        check.getFormatLevel(),
        Map.of(),
        "",
        /* beginsName= */ false);
  }

  private OperatorCheck check(
      TaskIdentity task, @Nullable StateOutline outline, ClassLoader loader, LossCheck losses)
      throws Exception {
    Path directory = host.work().resolve("check-" + UUID.randomUUID());
    var settings = new StateSettings(host.resources(), task.plan().keyGroups(), task.keyGroups());
    Thread.currentThread().setContextClassLoader(loader);
    StateOutline stored = outline == null ? EMPTY : losses.outline(task.node().id(), outline);
    try (KeyedStateStore store = stored.open(directory, settings)) {
      var context = new StoreContext(task, store, host.hadoopSettings(), TaskMetrics.unseen());
      OperatorCheck.Builder result;
      try {
        result = passed(task, outline != null, OperatorPreflight.run(task, context)).toBuilder();
      } catch (IncompatibleStateException refusal) {
        result = failed(task.node().id(), describe(refusal)).toBuilder();
        return result.addAllFindings(toWire(undeclared(context))).build();
      }
      losses.addTo(result.addAllFindings(toWire(context.findings().all())), task, context, stored);
      return result.build();
    } finally {
      Thread.currentThread().setContextClassLoader(VersionCheck.class.getClassLoader());
      Directories.delete(directory);
    }
  }

  /** The first of a job's bare operators answers for all of them. */
  private OperatorCheck checkBare(
      TaskIdentity task, Map<String, StateOutline> outlines, ClassLoader loader) throws Exception {
    var settings = StateSettings.of(host.resources(), task.plan().keyGroups(), 0, 1);
    var check = new BareVersionCheck(outlines, task, settings, host.work());
    String id = task.node().id();
    OperatorCheck found;
    Thread.currentThread().setContextClassLoader(loader);
    try {
      found =
          ((OperatorCode.OfBare) task.node().code())
              .code()
              .get()
              .preflight(check)
              .map(line -> result(id, OperatorCheck.Result.RESULT_PASSED, line))
              .orElse(result(id, OperatorCheck.Result.RESULT_SKIPPED, "its code offers no check"));
    } catch (JobDefinitionException refusal) {
      found = failed(id, String.valueOf(refusal.getMessage()));
    } finally {
      Thread.currentThread().setContextClassLoader(VersionCheck.class.getClassLoader());
    }
    return found.toBuilder().addAllFindings(toWire(check.findings())).build();
  }

  /** The other findings of a refused operator describe a change that will not take place. */
  private static List<CheckFinding> undeclared(StoreContext context) {
    return context.findings().all().stream()
        .filter(each -> each.kind() == CheckFinding.Kind.UNDECLARED)
        .toList();
  }

  private static OperatorCheck passed(
      TaskIdentity task, boolean hasState, OperatorPreflight.Passed found) {
    String id = task.node().id();
    if (!found.checked()) {
      return result(
          id, OperatorCheck.Result.RESULT_SKIPPED, "its code does not implement Preflight");
    }
    List<String> parts = new ArrayList<>();
    if (task.node().kind() == OperatorKind.TRANSFORM) {
      parts.add(hasState ? "opens with the job's state" : "opens, and starts without state");
    } else {
      parts.add(task.node().kind() == OperatorKind.SOURCE ? "can read" : "can write");
    }
    parts.addAll(found.warnings());
    return result(id, OperatorCheck.Result.RESULT_PASSED, String.join("; ", parts));
  }

  /** Beyond the limit, only the first finding of each kind is sent, so that no kind is lost. */
  private static List<OperatorCheck.Finding> toWire(List<CheckFinding> findings) {
    List<OperatorCheck.Finding> sent = new ArrayList<>();
    Set<CheckFinding.Kind> kinds = EnumSet.noneOf(CheckFinding.Kind.class);
    int chars = 0;
    for (CheckFinding finding : findings) {
      String text = ShortLine.cut(finding.text(), MAX_FINDING_CHARS);
      chars += text.length();
      if (kinds.add(finding.kind()) || chars <= MAX_DETAIL_CHARS) {
        sent.add(finding(finding.kind(), text));
      }
    }
    if (sent.size() < findings.size()) {
      int more = findings.size() - sent.size();
      sent.add(finding(CheckFinding.Kind.NOTE, more + " more findings are not shown"));
    }
    return sent;
  }

  static OperatorCheck.Finding finding(CheckFinding.Kind kind, String text) {
    return OperatorCheck.Finding.newBuilder().setKind(kind.name()).setText(text).build();
  }

  /** A refusal of state is shown without its class name, because it is a message of Cairn. */
  private static String describe(Throwable thrown) {
    return thrown instanceof IncompatibleStateException refusal
        ? String.valueOf(refusal.getMessage())
        : TaskFailure.reasonOf(thrown);
  }

  private static OperatorCheck failed(String operator, String detail) {
    return result(operator, OperatorCheck.Result.RESULT_FAILED, detail);
  }

  private static OperatorCheck result(String operator, OperatorCheck.Result result, String detail) {
    return OperatorCheck.newBuilder()
        .setOperator(operator)
        .setResult(result)
        .setDetail(ShortLine.cut(detail, MAX_DETAIL_CHARS))
        .build();
  }
}

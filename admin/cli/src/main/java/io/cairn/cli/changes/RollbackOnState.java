package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.OperatorCheck;
import io.cairn.cli.CliException;
import io.cairn.cli.wanted.DeployedJob;
import io.cairn.cli.wanted.JobChange;
import io.cairn.cli.wanted.JobVersion;
import io.cairn.cli.wanted.PlannedGraphs;
import io.cairn.cli.wanted.RollbackOptions;
import io.cairn.cli.wanted.WantedParallelism;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Returns a job to a previous version on today's state, which is an upgrade to the old code. It
 * drops what only later versions have. The cluster refuses that if that state is not empty, unless
 * the user has given {@code --drop-state}. Whenever today's state turns out not to serve, the cut
 * is offered.
 */
final class RollbackOnState {
  /** How long unfinished work may block the rollback. A healthy sink commits much sooner. */
  private static final Duration BLOCKED = Duration.ofSeconds(8);

  /** How long a job under backpressure gets to finish the records that the old code cannot take. */
  private static final Duration DRAINING = Duration.ofSeconds(30);

  private final RollbackOptions options;
  private final RollbackTarget to;
  private final RollbackToCut cut;
  private final ObjectNode result;
  private final ChangeSteps steps;
  private final JobInfo job;

  /** The operators and states that only later versions have. */
  private final SortedSet<String> lacking = new TreeSet<>();

  RollbackOnState(
      RollbackOptions options, RollbackTarget to, RollbackToCut cut, ObjectNode result) {
    this.options = options;
    this.to = to;
    this.cut = cut;
    this.result = result;
    this.steps = to.steps();
    this.job = to.job();
  }

  void run() throws InterruptedException {
    JobChange change = plan();
    if (change.action() != JobChange.Action.UPGRADE && change.action() != JobChange.Action.SUBMIT) {
      steps.say(
          List.of(
              "%s: nothing to do; it has the code of version %d"
                  .formatted(job.name(), to.version().version())));
      return;
    }
    // The state of a job that assigns it itself follows its operators out of a chain.
    if (!change.graph().operators().get(0).assignsState()) {
      lacking.addAll(job.parallelism().keySet());
      lacking.removeAll(WantedParallelism.of(change.graph()).keySet());
    }
    CheckInfo found = options.checks() ? check(change) : tryToCheck(change);
    if (options.checks() && onlyTheCutFits(found, change)) {
      String failed = to.failures(found).get(0);
      OperatorCheck first =
          found.operators().stream()
              .filter(one -> one.operator().equals(failed))
              .findFirst()
              .orElseThrow();
      cut.run(
          job.id(),
          "operator " + first.operator() + " cannot go on from today's state: " + first.detail());
      return;
    }
    announce(change);
    if (options.checks()) {
      to.requirePassed(found, result);
    }
    boolean needsCut = !found.operatorsWith("NEEDS_CUT").isEmpty();
    JobRequest request =
        ChangeSteps.marked(request(change, to.safeChanges() && mayOfferCut() && !needsCut), found);
    if (!options.dryRun() && change.action() == JobChange.Action.SUBMIT) {
      submit(request);
    } else if (!options.dryRun()) {
      upgrade(request, needsCut);
    }
  }

  private JobChange plan() throws InterruptedException {
    AdminClient client = steps.client();
    DeployedJob old = DeployedJob.read(client, job);
    JobVersion version = JobVersion.of(client.job(job.id()).definition(to.version().version()));
    PlannedGraphs graphs = new PlannedGraphs(client);
    Map<String, Integer> rescaled = graphs.rescaled(old);
    GraphInfo graph =
        new WantedParallelism(new TreeMap<>(), OptionalInt.empty(), rescaled)
            .applyTo(graphs.of(version));
    return JobChange.from(old, version, graph, new TreeMap<>(), rescaled, false);
  }

  private void announce(JobChange change) {
    result.setAll(change.json());
    SortedSet<String> dropped = new TreeSet<>(lacking);
    dropped.addAll(options.dropState());
    dropped.forEach(result.put("state", "today").putArray("dropped")::add);
    to.announce(options.dryRun(), "on today's state");
    steps.say(change.lines());
    steps.say(
        dropped.stream()
            .map(
                name ->
                    "  drops the state of "
                        + name
                        + (options.dropState().contains(name)
                            ? ", with the records that wait there"
                            : ", which that version lacks"))
            .toList());
  }

  /** With {@code --no-check}, the check only serves to find the added states, and may fail. */
  private CheckInfo tryToCheck(JobChange change) throws InterruptedException {
    try {
      return check(change);
    } catch (CliException | AdminException e) {
      steps.warn(
          List.of("states that later versions have added were not looked for: " + e.getMessage()),
          result);
      return new CheckInfo(List.of(), List.of());
    }
  }

  /** Checks the old code, and notes the states that only later versions have. */
  private CheckInfo check(JobChange change) throws InterruptedException {
    while (true) {
      CheckInfo found = steps.check(request(change, false));
      boolean more = false;
      for (OperatorCheck operator : found.operators()) {
        for (OperatorCheck.Finding finding : operator.findings()) {
          more |=
              finding.kind().equals("UNDECLARED")
                  && lacking.add(operator.operator() + "/" + finding.text());
        }
      }
      if (!more) {
        return found;
      }
    }
  }

  /**
   * Returns whether today's state is the reason for a failed check. A server that is down must not
   * cost the state, so the check has to pass with the cut, and then to fail again without it. A
   * state that only needs the user's consent is no such reason, because the cut would repeat
   * output.
   */
  private boolean onlyTheCutFits(CheckInfo found, JobChange change) throws InterruptedException {
    boolean losesWork = !found.operatorsWith("UNFINISHED").isEmpty();
    return mayOfferCut()
        && !to.failures(found).isEmpty()
        && (losesWork || found.operatorsWith("HOLDS_STATE").isEmpty())
        && to.failures(cut.check(job.id())).isEmpty()
        && (losesWork || !to.failures(check(change)).isEmpty());
  }

  private boolean mayOfferCut() {
    return !options.keepsState() && to.version().cut() != null;
  }

  private JobRequest request(JobChange change, boolean urgent) {
    SortedSet<String> dropped = new TreeSet<>(lacking);
    for (String name : options.dropState()) {
      dropped.add(name);
      dropped.add(name.split("/", 2)[0] + UpgradeRequest.UNFINISHED);
    }
    Restore restore =
        new Restore("", List.copyOf(dropped))
            .returningTo(to.version().version())
            .withUrgent(urgent);
    return new JobRequest(
        job.name(), change.version().code(), change.graph(), change.settings(), restore);
  }

  private void upgrade(JobRequest request, boolean needsCut) throws InterruptedException {
    long id = steps.begin(job.id(), request, result);
    if (!options.waits()) {
      return;
    }
    Optional<String> blocked =
        mayOfferCut() && to.safeChanges()
            ? steps
                .watch()
                .blocked(job.id(), id, BLOCKED, needsCut ? Optional.of(DRAINING) : Optional.empty())
            : Optional.empty();
    if (blocked.isPresent() && steps.withdraw(job.id(), id)) {
      cut.run(job.id(), blocked.get() + "; --keep-state waits longer");
      return;
    }
    follow(job.id(), id);
  }

  private void follow(long jobId, long id) throws InterruptedException {
    JobInfo after = steps.watch().upgraded(jobId, id);
    JobInfo.Upgrade ended = after.upgrade();
    if (ended != null && ended.id() == id && ended.stateUnfit()) {
      offerCut(jobId, "the rollback on today's state was given up: " + ended.reason());
      return;
    }
    steps.report(after, id, result);
    requireDelivery(after);
  }

  private void submit(JobRequest request) throws InterruptedException {
    long jobId = steps.beginSubmission(request, result);
    if (!options.waits()) {
      return;
    }
    JobInfo.Upgrade probation = steps.client().job(jobId).info().upgrade();
    if (probation == null) {
      steps.awaitStart(jobId, 0);
    } else {
      follow(jobId, probation.id());
    }
  }

  /** The cut helps only a sink that has failed on the output which the later version has left. */
  private void requireDelivery(JobInfo back) throws InterruptedException {
    RollbackTarget.SinkFailure failure = to.deliveryFailure(back, options.checks());
    if (failure == null) {
      return;
    }
    String why =
        "%s has the code of version %d again, but %s"
            .formatted(job.name(), to.version().version(), failure.text());
    if (failure.hadDelivered()) {
      throw new CliException(ExitCode.FAILED, why);
    }
    offerCut(back.id(), why);
  }

  private void offerCut(long jobId, String why) throws InterruptedException {
    if (!mayOfferCut() || to.hasOutage()) {
      throw new CliException(ExitCode.FAILED, why + adviceOnCut());
    }
    cut.run(jobId, why);
  }

  private String adviceOnCut() {
    return to.version().cut() == null
        ? ""
        : "; --to-cut does without today's state, but repeats output";
  }
}

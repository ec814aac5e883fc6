package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.OperatorCheck;
import io.cairn.admin.answer.VersionsInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.wanted.ChangeOptions;
import io.cairn.cli.wanted.DeployedJob;
import io.cairn.cli.wanted.JobChange;
import io.cairn.cli.wanted.JobChange.Action;
import io.cairn.cli.wanted.JobVersion;
import io.cairn.cli.wanted.PlannedGraphs;
import io.cairn.cli.wanted.WantedParallelism;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Returns a job to a previous version. On today's state that is an upgrade to the old code, and the
 * way back to the cut is a command of its own. After an interruption the command can be run again,
 * and it never goes back a second step by itself.
 */
final class JobRollback {
  /** The state from which the previous version continues. */
  enum State {
    TODAY,
    CUT,
    /** Today's state if the version can use it, and otherwise that of the cut. */
    BEST
  }

  private final AdminOptions admin;
  private final CommandSpec spec;
  private final ChangeOptions options;
  private final Confirmation confirmation;
  private final State state;
  private final ChangeSteps steps;
  private final AdminClient client;
  private final ObjectNode result = JsonNodeFactory.instance.objectNode();

  JobRollback(
      AdminOptions admin,
      CommandSpec spec,
      ChangeOptions options,
      Confirmation confirmation,
      State state) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.confirmation = confirmation;
    this.state = state;
    this.steps = new ChangeSteps(admin, spec, options);
    this.client = steps.client();
  }

  /**
   * Rolls the job back.
   *
   * @param named the version that the user has named, or null for the previous one
   */
  void run(JobInfo found, @Nullable Long named) throws InterruptedException {
    result.put("job", found.name()).put("dryRun", options.dryRun()).put("action", "none");
    try {
      if (!givesUpUpgrade(found) || (named != null && !options.dryRun())) {
        JobInfo job = steps.watch().settled(found.id());
        if (found.upgrade() != null
            && found.upgrade().inProgress()
            && found.upgrade().returnsTo() != 0) {
          ChangeSteps.requireDone(job); // This is the outcome of the interrupted command.
        }
        choose(job, named);
      }
    } finally {
      admin.show(spec, result, ignored -> List.of());
    }
  }

  /** Ends an upgrade that is in progress, and returns false if there is none or it was too late. */
  private boolean givesUpUpgrade(JobInfo found) throws InterruptedException {
    JobInfo.Upgrade upgrade = found.upgrade();
    if (upgrade == null || !upgrade.inProgress() || upgrade.returnsTo() != 0) {
      return false;
    }
    if (!options.dryRun()) {
      JobInfo job =
          steps
              .watch()
              .until(found.id(), now -> !ChangeWatch.isUpgrading(now) || has(now, "STARTING"));
      if (has(job, "STARTING")) {
        client.job(job.id()).restart();
      }
      if (!has(steps.watch().upgraded(job.id(), upgrade.id()), "ROLLED_BACK")) {
        return false;
      }
    }
    result.put("action", "give-up");
    String verb = options.dryRun() ? "would give up" : "gave up";
    steps.say(
        List.of(
            "%s: %s upgrade %d; the old version goes on"
                .formatted(found.name(), verb, upgrade.id())));
    return true;
  }

  private static boolean has(JobInfo job, String status) {
    return job.upgrade() != null && job.upgrade().status().equals(status);
  }

  private void choose(JobInfo job, @Nullable Long named) throws InterruptedException {
    VersionsInfo versions = client.job(job.id()).versions();
    if (versions.previous().isEmpty()) {
      throw new CliException(
          ExitCode.FAILED,
          "the cluster knows no previous version of %s; give the old jar to 'cairn job upgrade'"
              .formatted(job.name()));
    }
    if (named == null && state != State.CUT && versions.returnedTo() != 0) {
      steps.say(
          List.of(
              "%s: nothing to do; it is %s, and has been rolled back to version %d"
                  .formatted(job.name(), job.state(), versions.returnedTo()),
              "--to-cut returns to that version's state too, and --to names another version"));
      return;
    }
    long usual = versions.returnedTo() != 0 ? versions.returnedTo() : versions.present() - 1;
    long number = named == null ? usual : named;
    VersionsInfo.Previous target =
        versions
            .version(number)
            .orElseThrow(
                () ->
                    new CliException(
                        ExitCode.FAILED,
                        "%s has no previous version %d; see 'cairn job versions %s'"
                            .formatted(job.name(), number, job.name())));
    result.put("version", number);
    if (state == State.CUT) {
      toCut(job, target, "");
    } else if (state == State.BEST && target.irreversible()) {
      toCut(job, target, "a change since then cannot be reversed");
    } else {
      onTodaysState(job, target);
    }
  }

  private void onTodaysState(JobInfo job, VersionsInfo.Previous target)
      throws InterruptedException {
    DeployedJob old = DeployedJob.read(client, job);

    JobVersion version = JobVersion.of(client.job(job.id()).definition(target.version()));
    PlannedGraphs graphs = new PlannedGraphs(client);
    Map<String, Integer> rescaled = graphs.rescaled(old);
    GraphInfo graph =
        new WantedParallelism(new TreeMap<>(), OptionalInt.empty(), rescaled)
            .applyTo(graphs.of(version));
    JobChange change = JobChange.from(old, version, graph, new TreeMap<>(), rescaled, false);
    if (change.action() != Action.UPGRADE && change.action() != Action.SUBMIT) {
      steps.say(
          List.of(
              "%s: nothing to do; it has the code of version %d"
                  .formatted(job.name(), target.version())));
      return;
    }
    SortedSet<String> dropped = new TreeSet<>(job.parallelism().keySet());
    dropped.removeAll(WantedParallelism.of(graph).keySet());
    if (graph.operators().get(0).assignsState()) {
      dropped.clear(); // The state of such a job follows its operators out of a chain.
    }
    CheckInfo found = null;
    if (options.checks()) {
      found = check(job, target, change, dropped);
    } else {
      findAddedStates(job, target, change, dropped);
    }
    if (found != null
        && onlyTheCutFits(job, target, found, request(job, target, change, dropped))) {
      toCut(job, target, "its operator " + found.failed().get(0) + " cannot use today's state");
      return;
    }
    result.setAll(change.json());
    dropped.forEach(result.put("state", "today").putArray("dropped")::add);
    steps.say(List.of(headline(job, target, "on today's state")));
    steps.say(change.lines());
    steps.say(
        dropped.stream()
            .map(name -> "  drops the state of " + name + ", which that version lacks")
            .toList());
    JobRequest request = request(job, target, change, dropped);
    if (found != null) {
      steps.requirePassed(found, result);
      request = ChangeSteps.marked(request, found);
    }
    if (!options.dryRun() && change.action() == Action.SUBMIT) {
      steps.submit(request, result);
    } else if (!options.dryRun()) {
      steps.upgrade(job.id(), request, result);
    }
  }

  /** With {@code --no-check}, the check only serves to find those states, and may fail. */
  private void findAddedStates(
      JobInfo job, VersionsInfo.Previous target, JobChange change, Set<String> dropped)
      throws InterruptedException {
    try {
      CheckInfo unused = check(job, target, change, dropped);
    } catch (CliException | AdminException e) {
      steps.warn(
          List.of("states that later versions have added were not looked for: " + e.getMessage()),
          result);
    }
  }

  /** Checks the old code, and adds the states that only later versions have to those to drop. */
  private CheckInfo check(
      JobInfo job, VersionsInfo.Previous target, JobChange change, Set<String> dropped)
      throws InterruptedException {
    while (true) {
      CheckInfo found = steps.check(request(job, target, change, dropped));
      boolean more = false;
      for (OperatorCheck operator : found.operators()) {
        for (OperatorCheck.Finding finding : operator.findings()) {
          more |=
              finding.kind().equals("UNDECLARED")
                  && dropped.add(operator.operator() + "/" + finding.text());
        }
      }
      if (!more) {
        return found;
      }
    }
  }

  /**
   * Returns whether today's state is the reason for a failed check. A server that is down must not
   * cost the state, so the check has to pass with the cut, and then to fail again without it.
   */
  private boolean onlyTheCutFits(
      JobInfo job, VersionsInfo.Previous target, CheckInfo found, JobRequest request)
      throws InterruptedException {
    return state == State.BEST
        && !found.failed().isEmpty()
        && target.cut() != null
        && client.job(job.id()).checkRollbackToCut(target.version()).failed().isEmpty()
        && !steps.check(request).failed().isEmpty();
  }

  private static JobRequest request(
      JobInfo job, VersionsInfo.Previous target, JobChange change, Set<String> dropped) {
    Restore restore = new Restore("", List.copyOf(dropped)).returningTo(target.version());
    return new JobRequest(
        job.name(), change.version().code(), change.graph(), change.settings(), restore);
  }

  /** Returns to the cut. {@code why} is empty if the user has asked for that. */
  private void toCut(JobInfo job, VersionsInfo.Previous target, String why)
      throws InterruptedException {
    VersionsInfo.Cut cut = target.cut();
    if (cut == null) {
      throw new CliException(
          ExitCode.FAILED,
          "the cut of version %d is not kept%s; try --keep-state, or start from a savepoint"
              .formatted(target.version(), why.isEmpty() ? "" : ", and " + why));
    }
    result.put("action", "rollback").put("state", "cut").set("cut", admin.json(cut));
    target.sinks().forEach(result.putArray("repeatedBy")::add);
    steps.say(List.of(headline(job, target, "and its cut, checkpoint " + cut.checkpoint())));
    if (!why.isEmpty()) {
      steps.say(List.of("  it needs the cut, because " + why));
    }
    JobClient commands = client.job(job.id());
    if (options.checks()) {
      steps.requirePassed(commands.checkRollbackToCut(target.version()), result);
    }
    steps.warn(cost(target, Look.ofThisProcess(false).since(cut.takenAt())), result);
    if (options.dryRun()) {
      return;
    }
    confirmation.require(spec, "Roll " + job.name() + " back to the cut?");
    long id = commands.rollBackToCut(target.version()).jobId();
    result.put("jobId", id);
    if (options.waits()) {
      long restarts = client.job(id).info().restarts();
      int unused = JobStart.follow(admin, spec, id, JobStart.LONGEST_RESTORE, restarts);
    }
  }

  private static List<String> cost(VersionsInfo.Previous target, String since) {
    String state =
        "the state since " + since + " is discarded, and the input since then is read again";
    return target.sinks().isEmpty()
        ? List.of(state)
        : List.of(
            state,
            "all output since then is committed again by %s, and nothing is taken back"
                .formatted(String.join(", ", target.sinks())));
  }

  private String headline(JobInfo job, VersionsInfo.Previous target, String how) {
    return "%s: %sroll back to version %d %s"
        .formatted(job.name(), options.dryRun() ? "would " : "", target.version(), how);
  }
}

package io.cairn.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.AnswerPage;
import io.cairn.admin.answer.BadRecordRule;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.DefinitionInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.KeyState;
import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.LogLine;
import io.cairn.admin.answer.ProfileInfo;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.admin.answer.SettingsInfo;
import io.cairn.admin.answer.TapInfo;
import io.cairn.admin.answer.TapPage;
import io.cairn.admin.answer.VersionsInfo;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The routes about one job. {@link AdminClient} creates an instance, and says how calls fail. A
 * command returns when the cluster has accepted it, and {@link OperationsClient#await} waits for
 * its outcome. This class is thread-safe.
 */
public final class JobClient {
  private static final Pattern PREFIX = Pattern.compile("(id|name):");
  private static final Pattern NUMBER = Pattern.compile("(job-)?[0-9]+");

  private final Calls calls;
  private final String queries;
  private final String commands;

  /** Whether the job is given by a number that could be one job's id and another job's name. */
  private final boolean ambiguous;

  JobClient(Calls calls, long id) {
    this.calls = calls;
    this.queries = "jobs/" + id; // In a query, a number is always an id.
    this.commands = "jobs/id:" + id;
    this.ambiguous = false;
  }

  JobClient(Calls calls, String job) {
    Matcher prefix = PREFIX.matcher(job);
    int start = prefix.lookingAt() ? prefix.end() : 0;
    this.calls = calls;
    this.queries = "jobs/" + job.substring(0, start) + Calls.segment("job", job.substring(start));
    this.commands = queries;
    this.ambiguous = NUMBER.matcher(job).matches();
  }

  /** Returns the job, with its graph and its placement. */
  public JobInfo info() throws InterruptedException {
    return get("", JobInfo.class);
  }

  /** Returns at most this many checkpoints, newest first. */
  public CheckpointHistory checkpoints(int limit) throws InterruptedException {
    return get("/checkpoints?limit=" + limit, CheckpointHistory.class);
  }

  /** Returns the job's newest aborted checkpoints. */
  public CheckpointHistory abortedCheckpoints(int limit) throws InterruptedException {
    return get("/checkpoints?only=aborted&limit=" + limit, CheckpointHistory.class);
  }

  /** Returns the slowest checkpoint of each recent period, the slowest of all first. */
  public CheckpointHistory slowestCheckpoints(int limit) throws InterruptedException {
    return get("/checkpoints?only=slowest&limit=" + limit, CheckpointHistory.class);
  }

  /** Returns a checkpoint with its tasks. */
  public CheckpointInfo checkpoint(long id) throws InterruptedException {
    return get("/checkpoints/" + id, CheckpointInfo.class);
  }

  /**
   * Returns the savepoints, newest first. For a job that is given by its name, they include those
   * of the earlier jobs with that name.
   */
  public List<SavepointInfo> savepoints() throws InterruptedException {
    return calls.only(get("/savepoints", Listing.Savepoints.class), Listing.Savepoints::savepoints);
  }

  /** Returns the newest savepoint of this name, unless it was aborted or deleted. */
  public Optional<SavepointInfo> savepoint(String name) throws InterruptedException {
    return savepoints().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns at most this many of the newest log lines, oldest first. */
  public List<LogLine> logs(int limit) throws InterruptedException {
    return calls.only(get("/logs?limit=" + limit, Listing.Logs.class), Listing.Logs::lines);
  }

  /** Returns what users have chosen to do with bad records. */
  public List<BadRecordRule> badRecords() throws InterruptedException {
    return calls.only(get("/bad-records", Listing.BadRecords.class), Listing.BadRecords::overrides);
  }

  /** Returns the settings, and their recent changes. */
  public SettingsInfo settings() throws InterruptedException {
    return get("/settings", SettingsInfo.class);
  }

  /** Returns the settings, and at most this many of their changes. */
  public SettingsInfo settings(int limit) throws InterruptedException {
    return get("/settings?limit=" + limit, SettingsInfo.class);
  }

  /** Returns the throughput, the lag and the problems of the job and its tasks. */
  public ProgressInfo progress() throws InterruptedException {
    return get("/movement", ProgressInfo.class);
  }

  /** Returns the code and the arguments. */
  public DefinitionInfo definition() throws InterruptedException {
    return get("/definition", DefinitionInfo.class);
  }

  /** Returns the code and the arguments of a previous version. */
  public DefinitionInfo definition(long version) throws InterruptedException {
    return get("/definition?version=" + version, DefinitionInfo.class);
  }

  /** Returns the versions to which the job can be rolled back. */
  public VersionsInfo versions() throws InterruptedException {
    return get("/versions", VersionsInfo.class);
  }

  /** Ends the input, takes a final checkpoint and commits all output. */
  public Accepted drain() throws InterruptedException {
    return command("/stop", calls.body().put("mode", "drain"));
  }

  /** Ends the job at once, without a final checkpoint. */
  public Accepted cancel() throws InterruptedException {
    return command("/stop", calls.body().put("mode", "cancel"));
  }

  /** Stops the job with a savepoint. If the name is empty, the cluster chooses one. */
  public Accepted stopWithSavepoint(String name) throws InterruptedException {
    return command(
        "/stop",
        Calls.putUnlessEmpty(calls.signedBody().put("mode", "savepoint"), "savepoint", name));
  }

  /** Withdraws a stop whose savepoint is not complete yet. */
  public Accepted takeBackStop() throws InterruptedException {
    return command("/stop", calls.signedBody().put("mode", "continue"));
  }

  /** Gives this parallelism to all operators whose parallelism is not fixed. */
  public Accepted rescale(int parallelism) throws InterruptedException {
    return rescale(OptionalInt.of(parallelism), Map.of());
  }

  /** Changes the parallelism of the named operators. */
  public Accepted rescale(Map<String, Integer> operators) throws InterruptedException {
    return rescale(OptionalInt.empty(), operators);
  }

  /** Changes the parallelism of the named operators, and that of all others if it is given. */
  public Accepted rescale(OptionalInt others, Map<String, Integer> operators)
      throws InterruptedException {
    ObjectNode body = calls.signedBody();
    others.ifPresent(value -> body.put("parallelism", value));
    operators.forEach(body.putObject("operators")::put);
    return command("/rescale", body);
  }

  /** Moves the job to another pool, as a drain would. */
  public Accepted moveToPool(String pool) throws InterruptedException {
    return command("/move", calls.signedBody().put("pool", pool));
  }

  /** Moves the running job within its pool, so that it has this many slots on each agent. */
  public Accepted moveToSlots(Map<String, Integer> slots) throws InterruptedException {
    ObjectNode body = calls.signedBody();
    slots.forEach(body.putObject("slots")::put);
    return command("/move", body);
  }

  /** Restarts the job from its newest checkpoint. A job that has ended gets a new id. */
  public Accepted.Job restart() throws InterruptedException {
    return post("/restart", calls.signedBody(), Accepted.Job.class);
  }

  /**
   * Restarts a failed or cancelled job. If the state that matches its name's committed output has
   * been deleted, it continues from an older one, and repeats output.
   */
  public Accepted.Job restartAcceptingOlder() throws InterruptedException {
    return post("/restart", calls.signedBody().put("older", true), Accepted.Job.class);
  }

  /** Restarts a failed or cancelled job without state. */
  public Accepted.Job restartFresh() throws InterruptedException {
    return post("/restart", calls.signedBody().put("fresh", true), Accepted.Job.class);
  }

  /** Restarts a HELD job from an older checkpoint, and gives up the newer ones. */
  public Accepted.Job restartFrom(long checkpoint) throws InterruptedException {
    return post("/restart", calls.signedBody().put("from", checkpoint), Accepted.Job.class);
  }

  /**
   * Begins to replace the code. The old version goes on unless the new one completes a checkpoint
   * in time. To roll back on today's state, give the old code and {@link Restore#returningTo}.
   */
  public Accepted.Upgrade upgrade(JobRequest version, Duration timeout)
      throws InterruptedException {
    return upgrade(version, timeout, Optional.empty());
  }

  /** Begins an upgrade whose new version waits for input at most for the time of the probation. */
  public Accepted.Upgrade upgrade(
      JobRequest version, Duration timeout, Optional<Duration> probation)
      throws InterruptedException {
    ObjectNode body = version.into(calls.signedBody()).put("timeoutMillis", timeout.toMillis());
    probation.ifPresent(time -> body.put("probationMillis", time.toMillis()));
    return calls.postSlow(commands + "/upgrade", body, Accepted.Upgrade.class);
  }

  /**
   * Returns to a previous version and to the state of its cut, so that the output since then is
   * committed again. The answer has the id of the job that runs the version, which may be a new
   * one.
   */
  public Accepted.Job rollBackToCut(long version) throws InterruptedException {
    return post("/rollback", calls.signedBody().put("version", version), Accepted.Job.class);
  }

  /** Returns to a cut with these times for the probation, which {@link JobInfo#upgrade} shows. */
  public Accepted.Job rollBackToCut(long version, Duration timeout, Optional<Duration> probation)
      throws InterruptedException {
    ObjectNode body =
        calls.signedBody().put("version", version).put("timeoutMillis", timeout.toMillis());
    probation.ifPresent(time -> body.put("probationMillis", time.toMillis()));
    return post("/rollback", body, Accepted.Job.class);
  }

  /** Gives up the upgrade or rollback with this id. That is refused if it is done. */
  public Accepted withdrawUpgrade(long upgrade) throws InterruptedException {
    return command("/upgrade/withdraw", calls.signedBody().put("upgrade", upgrade));
  }

  /** Checks whether {@link #rollBackToCut} would work, and changes nothing. */
  public CheckInfo checkRollbackToCut(long version) throws InterruptedException {
    return calls.postSlow(
        commands + "/rollback/check", calls.body().put("version", version), CheckInfo.class);
  }

  /**
   * Sets what an operator does with bad records, and restarts the job. The action is fail, skip,
   * dead_letter or default. The limit counts bad records in a row.
   */
  public Accepted.Job overrideBadRecords(String operator, String action, OptionalLong limit)
      throws InterruptedException {
    ObjectNode body = calls.signedBody().put("operator", operator).put("action", action);
    limit.ifPresent(value -> body.put("limit", value));
    return post("/bad-records", body, Accepted.Job.class);
  }

  /** Requests an incremental checkpoint. */
  public Accepted.Checkpoint triggerCheckpoint() throws InterruptedException {
    return post("/checkpoints", calls.body().put("mode", "incremental"), Accepted.Checkpoint.class);
  }

  /** Requests a checkpoint that uploads all state. */
  public Accepted.Checkpoint triggerFullCheckpoint() throws InterruptedException {
    return post("/checkpoints", calls.body().put("mode", "full"), Accepted.Checkpoint.class);
  }

  /** Aborts a checkpoint that is in progress. The reason may be empty. */
  public Accepted abortCheckpoint(long id, String reason) throws InterruptedException {
    return command(
        "/checkpoints/" + id + "/abort",
        Calls.putUnlessEmpty(calls.signedBody(), "reason", reason));
  }

  /**
   * Deletes a retained checkpoint of an ended job.
   *
   * @param force whether to delete it even if a name can continue only from this checkpoint
   */
  public Accepted.Deletion deleteCheckpoint(long id, boolean force) throws InterruptedException {
    return post(
        "/checkpoints/" + id + "/delete",
        calls.signedBody().put("force", force),
        Accepted.Deletion.class);
  }

  /** Works like {@link #deleteCheckpoint} for all checkpoints of the job. Savepoints stay. */
  public Accepted.Deletion deleteCheckpoints(boolean force) throws InterruptedException {
    return post(
        "/checkpoints/delete", calls.signedBody().put("force", force), Accepted.Deletion.class);
  }

  /** Pauses the periodic checkpoints. */
  public Accepted.Settings pauseCheckpoints() throws InterruptedException {
    return post("/checkpointing/pause", calls.signedBody(), Accepted.Settings.class);
  }

  /** Resumes the periodic checkpoints. */
  public Accepted.Settings resumeCheckpoints() throws InterruptedException {
    return post("/checkpointing/resume", calls.signedBody(), Accepted.Settings.class);
  }

  /** Requests a savepoint. If the name is empty, the cluster chooses one. */
  public Accepted.Checkpoint createSavepoint(String name) throws InterruptedException {
    return post(
        "/savepoints",
        Calls.putUnlessEmpty(calls.signedBody(), "name", name),
        Accepted.Checkpoint.class);
  }

  /** Deletes a savepoint and its files. */
  public Accepted.Checkpoint deleteSavepoint(String name) throws InterruptedException {
    return post(
        "/savepoints/" + Calls.segment("savepoint", name) + "/delete",
        calls.signedBody(),
        Accepted.Checkpoint.class);
  }

  /** Records the result of a backup, so that the metrics show the age of the last good one. */
  public Accepted reportBackup(boolean succeeded) throws InterruptedException {
    return command("/backups", calls.body().put("succeeded", succeeded));
  }

  /** Changes all of these settings, or none. */
  public Accepted.Settings changeSettings(Map<String, Long> settings) throws InterruptedException {
    ObjectNode body = calls.signedBody();
    settings.forEach(body.putObject("settings")::put);
    return post("/settings", body, Accepted.Settings.class);
  }

  /** Looks up a key in the newest completed checkpoint. A key that is a record is given as JSON. */
  public KeyState lookUp(String operator, String key) throws InterruptedException {
    return lookUp(operator, key, calls.body());
  }

  /** Looks up a key in a retained checkpoint. */
  public KeyState lookUp(String operator, String key, long checkpoint) throws InterruptedException {
    return lookUp(operator, key, calls.body().put("checkpoint", checkpoint));
  }

  /** Looks up a key in a savepoint. */
  public KeyState lookUp(String operator, String key, String savepoint)
      throws InterruptedException {
    return lookUp(operator, key, calls.body().put("savepoint", savepoint));
  }

  /** Samples the stacks of the job's tasks for 1 to 30 seconds. */
  public ProfileInfo profile(int seconds) throws InterruptedException {
    return calls.postSlow(
        commands + "/profile", calls.signedBody().put("seconds", seconds), ProfileInfo.class);
  }

  /** Begins to sample an operator's records. */
  public TapInfo openTap(String operator, TapOptions options) throws InterruptedException {
    return post("/taps", options.into(calls.signedBody().put("operator", operator)), TapInfo.class);
  }

  /**
   * Returns a tap's entries after a position, which is 0 at first and then {@link TapPage#next}.
   */
  public TapPage readTap(String tap, long after) throws InterruptedException {
    return post(
        "/taps/" + Calls.segment("tap", tap) + "/read",
        calls.signedBody().put("after", after),
        TapPage.class);
  }

  /** Ends a tap, if it still exists. */
  public Accepted closeTap(String tap) throws InterruptedException {
    return command("/taps/" + Calls.segment("tap", tap) + "/close", calls.signedBody());
  }

  /**
   * Sends a request to the job's first task, and returns the answer. A Flink job answers the
   * requests of its own client in this way. Returns nothing if that task does not run now.
   */
  public Optional<byte[]> request(byte[] request) throws InterruptedException {
    return fetch(calls.body().put("request", Base64.getEncoder().encodeToString(request)));
  }

  /** Returns the result that the job has left for its client, if an agent still has it. */
  public Optional<byte[]> result() throws InterruptedException {
    return fetch(calls.body());
  }

  /** Joins the pages of an answer. Returns nothing if the answer is replaced meanwhile. */
  private Optional<byte[]> fetch(ObjectNode body) throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    AnswerPage first = calls.postSlow(commands + "/requests", body, AnswerPage.class);
    for (AnswerPage page = first; page.found() && page.checksum() == first.checksum(); ) {
      bytes.writeBytes(Base64.getDecoder().decode(page.data()));
      if (bytes.size() >= page.size()) {
        return Optional.of(bytes.toByteArray());
      }
      body.put("offset", bytes.size());
      page = calls.postSlow(commands + "/requests", body, AnswerPage.class);
    }
    return Optional.empty();
  }

  private KeyState lookUp(String operator, String key, ObjectNode body)
      throws InterruptedException {
    return calls.postSlow(
        commands + "/state", body.put("operator", operator).put("key", key), KeyState.class);
  }

  /**
   * A coordinator always refuses an ambiguous number in a command, but in a query only on request.
   */
  private <R> R get(String rest, Class<R> type) throws InterruptedException {
    return calls.get(
        ambiguous ? Calls.withQuery(queries + rest, "typed=true") : queries + rest, type);
  }

  private <R> R post(String rest, ObjectNode body, Class<R> type) throws InterruptedException {
    return calls.post(commands + rest, body, type);
  }

  private Accepted command(String rest, ObjectNode body) throws InterruptedException {
    return post(rest, body, Accepted.class);
  }
}

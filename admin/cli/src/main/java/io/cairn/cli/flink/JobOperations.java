package io.cairn.cli.flink;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operations of a {@link ClusterBridge} that do not depend on who has submitted a job. */
public abstract class JobOperations {
  static final int RANDOM_LENGTH = 8;

  private static final long POLL_MILLIS = 250;

  /**
   * How long a wait tolerates coordinators that do not answer. The job survives any such outage,
   * but the user should be told of a long one.
   */
  private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(5);

  private static final String CONTROL_ID = "flink-control";

  /** The description of a job's control task is this text and the job's name in Flink. */
  private static final String BEFORE_NAME = "control task of ";

  private static final Pattern SAVEPOINT = Pattern.compile("((?:id:|name:)?[\\w-]+)/([a-z0-9-]+)");

  private final AdminOptions admin;
  private final AdminClient client;

  JobOperations(AdminOptions admin) {
    this.admin = admin;
    this.client = admin.client();
  }

  /** Returns {@code CLUSTER/JOB}, from which Flink's id of the job is derived. */
  public String identity(long job) throws InterruptedException {
    return clusterId() + "/" + job;
  }

  private String clusterId() throws InterruptedException {
    return await(same -> same.cluster().clusterId(), id -> !id.isEmpty());
  }

  /**
   * Returns the Flink jobs by their numbers. Each has its {@code identity}, its {@code name} in
   * Flink, its {@code state}, and {@code since} when it has that state.
   */
  public Map<Long, Properties> flinkJobs() throws InterruptedException {
    List<JobInfo> all = admin.ask(AdminClient::jobs);
    String cluster = clusterId();
    Map<Long, Properties> found = new TreeMap<>();
    for (JobInfo job : all) {
      for (GraphInfo.Operator operator : job.operators()) {
        if (operator.id().equals(CONTROL_ID)) {
          String text = operator.description();
          Properties facts = new Properties();
          facts.setProperty("identity", cluster + "/" + job.id());
          facts.setProperty(
              "name",
              text.startsWith(BEFORE_NAME)
                  ? VisibleText.of(text.substring(BEFORE_NAME.length()))
                  : job.name());
          facts.setProperty("state", job.state());
          facts.setProperty("since", Objects.toString(job.since(), "0"));
          found.put(job.id(), facts);
        }
      }
    }
    return found;
  }

  /**
   * Requests a savepoint, with which the job may stop, and returns its name as {@code JOB/NAME}.
   */
  public String beginSavepoint(long job, boolean stop) throws InterruptedException {
    String name = "savepoint-" + randomWord();
    if (stop) {
      admin.ask(same -> same.job(job).stopWithSavepoint(name));
    } else {
      admin.ask(same -> same.job(job).createSavepoint(name));
    }
    return "job-" + job + "/" + name;
  }

  /** Deletes the savepoint {@code JOB/NAME}. */
  public void deleteSavepoint(String path) throws InterruptedException {
    Matcher parts = SAVEPOINT.matcher(path);
    if (!parts.matches()) {
      throw new CliException(
          ExitCode.USAGE, path + " is no savepoint of Cairn; give one as JOB/NAME");
    }
    admin.ask(same -> same.job(parts.group(1)).deleteSavepoint(parts.group(2)));
  }

  /** Asks a job to end as if its input had ended. */
  public void drain(long job) throws InterruptedException {
    admin.ask(same -> same.job(job).drain());
  }

  /** Takes a checkpoint, and returns its id when it is complete. */
  public long checkpoint(long job, boolean full) throws InterruptedException {
    long id =
        admin
            .ask(
                same ->
                    full
                        ? same.job(job).triggerFullCheckpoint()
                        : same.job(job).triggerCheckpoint())
            .checkpointId();
    String outcome = await(same -> same.job(job).checkpoint(id).state(), JobOperations::isDecided);
    if (outcome.equals("ABORTED")) {
      throw new CliException(
          ExitCode.FAILED,
          "the checkpoint was aborted; 'cairn checkpoint list job-" + job + "' says why");
    }
    return id;
  }

  static boolean isDecided(String checkpointState) {
    return !checkpointState.matches("REQUESTING|EXECUTING|COMMITTING");
  }

  static String randomWord() {
    return UUID.randomUUID().toString().substring(0, RANDOM_LENGTH);
  }

  /** Polls until an answer meets a condition. An election does not end the wait. */
  <T> T await(AdminOptions.Call<AdminClient, T> request, Predicate<T> done)
      throws InterruptedException {
    long answeredNanos = System.nanoTime();
    while (true) {
      try {
        T answer = request.with(client);
        if (done.test(answer)) {
          return answer;
        }
        answeredNanos = System.nanoTime();
      } catch (AdminException e) {
        if (e.isRefusal() || System.nanoTime() - answeredNanos > LONGEST_OUTAGE.toNanos()) {
          throw AdminOptions.failed(e);
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}

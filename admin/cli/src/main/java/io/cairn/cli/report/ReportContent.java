package io.cairn.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.MemberText;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.Version;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.logging.RecentLines;
import io.cairn.process.text.VisibleText;
import io.cairn.process.threads.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Asks a cluster for the parts of a bug report. A part that fails is noted, and does not keep the
 * others from being collected. One thread calls {@link #collect} once.
 *
 * <p>Whatever may quote a record is read below {@code redacted/}, where even an admin gets a
 * viewer's texts.
 */
final class ReportContent {
  /** So many members or jobs are asked at once. The cluster may already be in trouble. */
  private static final int THREADS = 4;

  /** No request begins after this time, which a thousand silent agents would exceed. */
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** The details of so many jobs are collected, beginning with those that have not ended. */
  private static final int MAX_JOBS = 100;

  private static final String STALE = "consistency=stale";

  private final AdminOptions admin;
  private final ClusterInfo cluster;
  private final ReportArchive archive;
  private final long deadlineNanos = System.nanoTime() + LIMIT.toNanos();
  private final Map<String, String> releases = new ConcurrentSkipListMap<>();

  /** The coordinators that answer and can redact, by their ids. */
  private final Map<String, Source> sources = new ConcurrentHashMap<>();

  private volatile boolean tunnelled;

  private record Source(AdminClient client, long appliedIndex) {}

  private interface Request<T> {
    T send() throws InterruptedException;
  }

  private interface Step<T> {
    void take(T subject) throws InterruptedException;
  }

  ReportContent(AdminOptions admin, ClusterInfo cluster, ReportArchive archive) {
    this.admin = admin;
    this.cluster = cluster;
    this.archive = archive;
  }

  void collect() throws IOException, InterruptedException {
    forEach(cluster.members(), this::coordinator);
    AdminClient source =
        Optional.ofNullable(sources.get(cluster.leaderId()))
            .or(() -> sources.values().stream().max(Comparator.comparingLong(Source::appliedIndex)))
            .map(Source::client)
            .orElseGet(admin::client);
    if (tunnelled) {
      forEach(cluster.members(), member -> coordinatorThrough(source, member.id()));
    }
    // Only a leader answers this. If none does, its other routes would only run into timeouts.
    boolean led = json("copies.json", source, "copies").isPresent();
    json("health.json", source, "health?" + STALE);
    json("cluster.json", source, "cluster?" + STALE);
    json("leaders.json", source, "leaders?limit=1000&" + STALE);
    json("timeline.json", source, "timeline?limit=5000&" + STALE);
    jobs(source, led);
    if (led) {
      forEach(cluster.agents(), agent -> agent(source, agent));
    } else {
      archive.lacks("agents/", "only a leader can ask the agents");
    }
    json("agents.json", source, led ? "agents" : "agents?" + STALE)
        .map(all -> Answers.read(all, Listing.Agents.class).agents())
        .orElse(List.of())
        .forEach(agent -> release("agent " + agent.id(), agent.release()));
    StringBuilder text = new StringBuilder("collected at " + Instant.now() + " by ");
    text.append(String.join(", ", new Version().getVersion())).append('\n');
    releases.forEach(
        (member, release) -> text.append(VisibleText.of(member + ": " + release)).append('\n'));
    archive.add("releases.txt", text.toString());
  }

  private void release(String member, String release) {
    releases.put(member, release.isEmpty() ? "unknown" : release);
  }

  private void coordinator(ClusterInfo.Member member) throws InterruptedException {
    String directory = ReportArchive.directory("coordinators", member.id());
    Optional<AdminClient> reached = ask(directory, () -> reach(member));
    if (reached.isEmpty()) {
      return;
    }
    AdminClient client = reached.get();
    Optional<ReplicaInfo> replica =
        json(directory + "replica.json", client, "replica")
            .map(json -> Answers.read(json, ReplicaInfo.class));
    release("coordinator " + member.id(), replica.map(ReplicaInfo::release).orElse(""));
    text(directory + "metrics.txt", client::metrics);
    if (replica.isPresent()) {
      sources.put(member.id(), new Source(client, replica.get().appliedIndex()));
      process(directory, client, "replica");
    }
  }

  private void coordinatorThrough(AdminClient source, String id) throws InterruptedException {
    if (!sources.containsKey(id)) {
      String directory = ReportArchive.directory("coordinators", id);
      archive.lacks(directory, "its metrics and its own view need a direct connection");
      process(directory, source, "members/" + URLEncoder.encode(id, StandardCharsets.UTF_8));
    }
  }

  /** Behind a tunnel, a member's own address is out of reach, but the user's may lead to it. */
  private AdminClient reach(ClusterInfo.Member member) throws InterruptedException {
    try {
      return checked(admin.clientOf(member.admin()), member);
    } catch (AdminException e) {
      if (!member.id().equals(cluster.id())) {
        throw e;
      }
      tunnelled = true;
      return checked(admin.client(), member);
    }
  }

  private static AdminClient checked(AdminClient client, ClusterInfo.Member member)
      throws InterruptedException {
    if (!client.replica().id().equals(member.id())) {
      throw new AdminException("another coordinator answers at its address");
    }
    return client;
  }

  private void agent(AdminClient source, AgentInfo agent) throws InterruptedException {
    String directory = ReportArchive.directory("agents", agent.id());
    if (agent.state().equals("LOST")) {
      archive.lacks(directory, "the agent is lost");
      return;
    }
    String path = "agents/" + URLEncoder.encode(agent.id(), StandardCharsets.UTF_8);
    process(directory, source, path);
    text(directory + "metrics.txt", () -> textAt(source, path + "/metrics"));
  }

  private void process(String directory, AdminClient client, String path)
      throws InterruptedException {
    text(directory + "threads.txt", () -> textAt(client, path + "/threads"));
    // The process has redacted its log and its configuration itself.
    Optional<String> answer = ask(directory + "log.txt", () -> textAt(client, path + "/log"));
    if (answer.isPresent()) {
      StringBuilder configuration = new StringBuilder();
      StringBuilder log = new StringBuilder();
      for (String line : answer.get().lines().toList()) {
        if (line.startsWith(RecentLines.HEAD)) {
          configuration.append(line.substring(RecentLines.HEAD.length())).append('\n');
        } else {
          log.append(line).append('\n');
        }
      }
      archive.add(directory + "configuration.txt", configuration.toString());
      archive.add(directory + "log.txt", log.toString());
    }
  }

  private void jobs(AdminClient source, boolean led) throws InterruptedException {
    List<JobInfo> jobs =
        json("jobs.json", source, "jobs?" + STALE)
            .map(all -> Answers.read(all, Listing.Jobs.class).jobs())
            .orElse(List.of());
    if (jobs.size() > MAX_JOBS) {
      archive.lacks("jobs/", "only " + MAX_JOBS + " of " + jobs.size() + " jobs have details");
    }
    forEach(
        jobs.stream()
            .sorted(Comparator.comparing(JobInfo::hasEnded).thenComparingLong(job -> -job.id()))
            .limit(MAX_JOBS)
            .toList(),
        job -> {
          String directory = ReportArchive.directory("jobs", job.id() + "-" + job.name());
          String path = "jobs/id:" + job.id();
          json(directory + "job.json", source, path + "?" + STALE);
          json(directory + "settings.json", source, path + "/settings?" + STALE);
          json(directory + "checkpoints.json", source, path + "/checkpoints?limit=100&" + STALE);
          if (led && !job.hasEnded()) {
            json(directory + "progress.json", source, path + "/movement");
          }
        });
  }

  private static String textAt(AdminClient client, String path) throws InterruptedException {
    return Answers.read(client.diagnostics().redacted(path), MemberText.class).text();
  }

  private void text(String name, Request<String> request) throws InterruptedException {
    ask(name, request).ifPresent(text -> archive.add(name, VisibleText.lines(text)));
  }

  private Optional<JsonNode> json(String name, AdminClient client, String path)
      throws InterruptedException {
    Optional<JsonNode> answer = ask(name, () -> client.diagnostics().redacted(path));
    answer.ifPresent(json -> archive.add(name, VisibleText.json(json.toPrettyString()) + "\n"));
    return answer;
  }

  /** Sends a request, or notes why the part of this name is missing. */
  private <T> Optional<T> ask(String name, Request<T> request) throws InterruptedException {
    if (System.nanoTime() - deadlineNanos > 0) {
      archive.lacks(name, "the report has taken more than " + LIMIT.toMinutes() + " minutes");
      return Optional.empty();
    }
    try {
      return Optional.of(request.send());
    } catch (AdminException | CliException e) {
      archive.lacks(name, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private static <T> void forEach(List<T> subjects, Step<T> step) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS, Daemons.named("bug-report"));
    try {
      List<Future<T>> steps = new ArrayList<>();
      for (T subject : subjects) {
        steps.add(
            threads.submit(
                () -> {
                  step.take(subject);
                  return subject;
                }));
      }
      for (Future<T> each : steps) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof UncheckedIOException unwritable
          ? unwritable
          : new IllegalStateException("a part of the report has failed", e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }
}

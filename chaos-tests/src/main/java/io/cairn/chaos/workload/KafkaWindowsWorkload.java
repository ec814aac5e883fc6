package io.cairn.chaos.workload;

import io.cairn.admin.answer.HealthInfo;
import io.cairn.chaos.check.DeliveryAlarmChecker;
import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.check.WindowAudit;
import io.cairn.chaos.faults.servers.EventWriter;
import io.cairn.chaos.faults.servers.FaultyServer;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.cli.demo.JobJar;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.Producer;
import org.postgresql.Driver;

/**
 * The workload {@code kafka-windows}, which runs the {@link WindowTotals} job against real Kafka
 * and PostgreSQL servers. The workload checks the job's results, which it reads directly from these
 * servers. It also checks that Cairn raises an alarm when results stop arriving.
 */
final class KafkaWindowsWorkload implements Workload {
  /**
   * After a server has recovered, the job's client for that server may keep backing off or stay
   * throttled for this long.
   */
  private static final Duration BACK_OFF = Duration.ofSeconds(60);

  private final DeliveryAlarmChecker pauses = new DeliveryAlarmChecker(Workloads.KAFKA_WINDOWS);
  private final Map<String, Long> delivered = new ConcurrentHashMap<>();
  private volatile boolean writing = true;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private JobHandle job;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private WorkloadContext context;

  @Override
  public String name() {
    return Workloads.KAFKA_WINDOWS;
  }

  private Servers servers() {
    return context.cluster().servers().orElseThrow();
  }

  @Override
  public void start(WorkloadContext where) throws IOException {
    context = where;
    Path jar =
        JobJar.withLibraries(
            context.directory().resolve(name() + ".jar"),
            WindowTotals.class,
            Kafka.class,
            Producer.class,
            Database.class,
            Driver.class);
    Map<String, String> arguments =
        Map.of(
            "kafka", servers().kafka().address().toString(),
            "database", servers().postgres().url(),
            "oversized", servers().kafka().refusedPrefix());
    servers().events().start();
    job =
        ChaosJobs.submit(
            context, jar, WindowTotals.class, name(), arguments, context.intervalMillis());
    Await.until(
        ChaosJobs.BOUND,
        () -> servers().both().stream().allMatch(server -> server.delivered() > 0),
        () -> "the first results of " + name() + " in both servers");
  }

  @Override
  public List<JobHandle> jobs() {
    return List.of(job);
  }

  @Override
  public long progress() {
    List<DeliveryAlarmChecker.Store> stores = new ArrayList<>();
    for (FaultyServer server : servers().both()) {
      long count = server.delivered();
      delivered.put(server.name(), count);
      boolean faulty = servers().faulty().contains(server);
      stores.add(
          new DeliveryAlarmChecker.Store(
              server.name(), server.address().toString(), count, faulty));
    }
    if (writing) {
      pauses.delivered(context.runHistory().now(), stores);
    }
    return stores.stream().mapToLong(DeliveryAlarmChecker.Store::delivered).sum();
  }

  @Override
  public List<Flow> flows() {
    List<Flow> flows = new ArrayList<>();
    delivered.forEach(
        (server, count) ->
            flows.add(new Flow(name(), name() + "-" + server, count, true, BACK_OFF)));
    return flows;
  }

  @Override
  public void health(long nowMillis, Optional<HealthInfo> health) {
    if (writing) {
      health.ifPresentOrElse(answer -> pauses.health(nowMillis, answer), pauses::unanswered);
      health
          .map(HealthInfo::alarms)
          .filter(alarms -> !alarms.isEmpty())
          .ifPresent(
              alarms -> context.runHistory().add("alarms", Map.of("all", alarms.toString())));
    }
  }

  /**
   * Stops writing input events, and checks the results. The last windows must close merely because
   * the input has become idle. Draining the job would close them too, so the job is drained only
   * afterwards.
   */
  @Override
  public List<Verdict> finish() throws Exception {
    writing = false;
    List<EventWriter.Sent> events = servers().events().finish();
    List<String> unfinished = new ArrayList<>();
    try {
      Await.until(
          ChaosJobs.BOUND,
          () -> isComplete(audit(events)),
          () -> "all results in both servers, after the last event");
    } catch (AssertionError e) {
      unfinished.add(String.valueOf(e.getMessage()));
    }
    job.drain();
    WindowAudit audit = audit(events);
    List<Verdict> verdicts = new ArrayList<>();
    for (FaultyServer server : servers().both()) {
      verdicts.add(
          audit.exact(
              server.name(), server.refusedPrefix(), server.results(), server.deadLetters()));
    }
    verdicts.add(audit.punctual());
    verdicts.add(Verdict.of("the last windows close when the input is idle", 1, unfinished));
    verdicts.add(pauses.verdict());
    return verdicts;
  }

  private WindowAudit audit(List<EventWriter.Sent> events) {
    return new WindowAudit(
        events, servers().kafka().lateEvents(), WindowTotals.WINDOW, WindowTotals.ALLOWED_DELAY);
  }

  private boolean isComplete(WindowAudit audit) throws Exception {
    for (FaultyServer server : servers().both()) {
      if (server.delivered() + server.deadLetters().size() < audit.windows()) {
        return false;
      }
    }
    return true;
  }
}

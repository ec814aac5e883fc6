package io.cairn.chaos.gray;

import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.workload.SequenceWorkload;
import io.cairn.chaos.workload.WorkloadContext;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Injects each {@link GrayFault}. This class is not thread-safe. */
final class Injector {
  private static final int BUSY_PROCESSES = 50;

  /** A link with a wrong MTU still carries packets of this size. */
  private static final int SMALL_PACKET_BYTES = 1_400;

  private final WorkloadContext context;
  private final ChaosCluster cluster;
  private final GrayBackend backend;
  private final List<SequenceWorkload> workloads;
  private final List<Verdict> verdicts = new ArrayList<>();
  private int addedJobs;

  Injector(WorkloadContext context, GrayBackend backend, List<SequenceWorkload> workloads) {
    this.context = context;
    this.cluster = context.cluster();
    this.backend = backend;
    this.workloads = workloads;
  }

  /** Returns the verdicts on the output of the jobs that faults have added. */
  List<Verdict> verdicts() {
    return List.copyOf(verdicts);
  }

  /** Returns when the fault is in place. A fault that makes nobody sick ignores the victim. */
  Injection inject(GrayFault fault, String victim) throws Exception {
    URI store = URI.create(cluster.store());
    return switch (fault) {
      case LEADER_DISK_HANGS, AGENT_DISK_HANGS -> backend.machine(victim).hangDisk();
      case LEADER_DISK_SLOW, AGENT_DISK_SLOW -> backend.machine(victim).slowDisk();
      case LEADER_DISK_READ_ONLY, AGENT_DISK_READ_ONLY -> makeDiskReadOnly(victim);
      case LEADER_CUT_FROM_STORE, AGENT_CUT_FROM_STORE ->
          backend.cutFromStore(List.of(victim), store);
      case LEADER_LOG_BLOCKS, AGENT_LOG_BLOCKS -> backend.machine(victim).blockLog();
      case LINKS_DROP_ALL -> backend.cutDataLinks(victim, 0);
      case LINKS_DROP_LARGE -> backend.cutDataLinks(victim, SMALL_PACKET_BYTES);
      case BAD_AGENT -> failCode(workloads, List.of(victim));
      case BUSY_MACHINE -> startBusyProcesses();
      case SLOW_WORKLOAD -> addSlowJob();
      case STORE_OUTAGE -> backend.cutFromStore(members(), store);
      case STORE_REFUSES_HALF -> backend.refuseHalfOfAllRequests();
      case JOB_FAILS_EVERYWHERE -> addFailingJob();
    };
  }

  List<String> members() {
    return Stream.concat(cluster.coordinators().stream(), cluster.agents().stream()).toList();
  }

  /** Only a new mount makes the disk writable again, so the healing ends the member's process. */
  private Injection makeDiskReadOnly(String member) throws IOException, InterruptedException {
    SmallDisk disk = backend.machine(member).disk();
    disk.sync(); // Otherwise the end of the history would be lost to the checkers.
    disk.makeReadOnly();
    return new Injection(
        disk::refusesWrites,
        () -> {
          cluster.kill(member);
          disk.recover();
        });
  }

  private Injection failCode(List<SequenceWorkload> jobs, List<String> agents) throws IOException {
    List<Path> files = new ArrayList<>();
    for (SequenceWorkload job : jobs) {
      for (String agent : agents) {
        files.add(Files.createFile(job.failuresIn(cluster.pid(agent))));
      }
    }
    return new Injection(
        () -> files.stream().anyMatch(file -> file.toFile().length() > 0),
        () -> {
          for (Path file : files) {
            Files.delete(file);
          }
        });
  }

  /** Each process has its own session, because Linux may share the processor among sessions. */
  private static Injection startBusyProcesses() throws IOException {
    List<ChildProcess> busy = new ArrayList<>();
    for (int i = 0; i < BUSY_PROCESSES; i++) {
      busy.add(
          Launch.of("sh", "-c", "while :; do :; done")
              .endingWithParent(Signal.KILL)
              .inOwnSession()
              .startSilent("busy"));
    }
    return new Injection(
        () -> busy.stream().noneMatch(one -> one.processorTime().isZero()),
        () -> busy.forEach(ChildProcess::kill));
  }

  private Injection addSlowJob() throws IOException {
    addedJobs++;
    SequenceWorkload slow = SequenceWorkload.slow("slow-" + addedJobs);
    slow.start(context);
    return new Injection(
        () -> slow.flows().get(0).amount() > 0, () -> verdicts.addAll(slow.finish()));
  }

  private Injection addFailingJob() throws IOException {
    addedJobs++;
    SequenceWorkload failing = SequenceWorkload.wide("failing-" + addedJobs);
    failing.start(context);
    JobHandle job = failing.job();
    job.awaitNextCheckpoint();
    return new Injection(
        failCode(List.of(failing), cluster.agents()).felt(),
        () -> {
          if (!job.await("the cluster answers", any -> true).hasEnded()) {
            job.cancel();
          }
        });
  }
}

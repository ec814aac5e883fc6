package io.cairn.chaos;

import io.cairn.chaos.cluster.Prerequisites;
import io.cairn.chaos.cluster.ProcessBackend;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.chaos.faults.net.Partition;
import io.cairn.chaos.nemesis.Need;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.wordcount.WordCount;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.launch.Signal;
import io.cairn.process.security.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What breaks at night in a cluster with the agents a1 to a3. Of one thread. */
final class NightFaults {
  /** What a fault takes away. Two that take the same are told apart by nobody. */
  enum Takes {
    COORDINATOR,
    AGENT,
    LINK,
    CLOCK,
    JOB,
    PERSON,
    STORE
  }

  /** Does it. */
  interface Injection {
    Injected hit() throws Exception;
  }

  /** Does what the alarm advises. */
  interface Mend {
    void done() throws Exception;
  }

  /**
   * A fault that has been injected.
   *
   * @param alarm a regular expression for {@code KIND SUBJECT: WHAT; WHY; NEXT}
   * @param mend as that says
   */
  record Injected(String alarm, Mend mend) {}

  /** A fault that can be injected. */
  record Fault(String name, Takes takes, Injection injection) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final Duration TWO_DAYS = Duration.ofDays(2);

  private final FlightDelaysRun run;
  private final ProcessBackend around;
  private final Path jars;

  /** {@code jars}: a directory for the code of jobs. */
  NightFaults(FlightDelaysRun run, ProcessBackend around, Path jars) {
    this.run = run;
    this.around = around;
    this.jars = jars;
  }

  /** Those that there can be on this machine. */
  List<Fault> all() {
    List<Fault> all =
        new ArrayList<>(
            List.of(
                new Fault("the leader is killed", Takes.COORDINATOR, this::killLeader),
                new Fault("the leader stands still", Takes.COORDINATOR, this::freezeLeader),
                new Fault("an agent is killed", Takes.AGENT, this::killAgent),
                new Fault("an agent stands still", Takes.AGENT, this::freezeAgent),
                new Fault("two agents are cut off from each other", Takes.LINK, this::cutLink),
                new Fault("an operator throws", Takes.JOB, this::submitBroken),
                new Fault("a sink hangs", Takes.JOB, this::submitHanging)));
    if (new Prerequisites(false, false).reason(Need.CLOCKS).isEmpty()) {
      all.add(new Fault("a clock is two days ahead", Takes.CLOCK, () -> setClock(TWO_DAYS)));
      all.add(
          new Fault("a clock is two days behind", Takes.CLOCK, () -> setClock(TWO_DAYS.negated())));
    }
    all.addAll(new GuardFaults(run, around.network().orElseThrow()).all());
    all.addAll(new StorageFaults(run, around, jars).all());
    return all;
  }

  private Injected killLeader() {
    String leader = run.leader();
    run.cluster().kill(leader);
    // The proxy before it takes each connection, so nobody can know whether it has ended or hangs.
    return new Injected(
        "coordinator " + leader + ": does not answer.*; kill it if it hangs, start it.*",
        () -> restart(leader));
  }

  private Injected freezeLeader() throws Exception {
    String leader = run.leader();
    stop(leader);
    return new Injected(
        "coordinator " + leader + ": does not answer.*; kill it if it hangs, start it.*",
        () -> killAndRestart(leader));
  }

  private Injected killAgent() {
    run.cluster().kill("a3");
    return new Injected("agent-lost a3: agent is lost.*, start it.*", () -> restart("a3"));
  }

  private Injected freezeAgent() throws Exception {
    stop("a3");
    return new Injected(
        "agent-lost a3: agent is lost.*; kill it if it hangs, start it.*",
        () -> killAndRestart("a3"));
  }

  private Injected cutLink() {
    FaultNetwork network = around.network().orElseThrow();
    network.set(Partition.between(List.of("a1", "a2")), LinkState.CUT);
    return new Injected("link a[12]: does not reach agent a[12].*; open .*", network::heal);
  }

  private Injected setClock(Duration fast) throws Exception {
    String leader = run.leader();
    around.clock(leader).orElseThrow().set(fast);
    return new Injected(
        "clock " + leader + ": its clock is 48 h .* the others.*; set its clock.*",
        () -> around.clock(leader).orElseThrow().set(Duration.ZERO));
  }

  /** Its input is not there: it fails, begins again, and fails. */
  private Injected submitBroken() throws Exception {
    Map<String, String> nowhere =
        Map.of("input", "file:///nowhere", "output", "file:///nowhere", "parallelism", "1");
    return submitted(
        new JobSubmission(
            ExampleFiles.jar(),
            WordCount.class.getName(),
            "broken",
            nowhere,
            FlightDelaysRun.PERIODIC),
        "job-keeps-failing broken: failed .*nowhere.*; cairn job show broken");
  }

  private Injected submitHanging() throws Exception {
    return submitted(
        new JobSubmission(
            JobJar.of(HangingJob.class, jars),
            HangingJob.class.getName(),
            "hanging",
            Map.of(),
            FlightDelaysRun.PERIODIC),
        "job-stands-still hanging: stands still; write/0 .*; cairn job show hanging");
  }

  private Injected submitted(JobSubmission job, String alarm) throws Exception {
    JobHandle.submit(run.cluster(), job);
    return new Injected(
        alarm,
        () -> {
          List<String> cancel = List.of("job", "cancel", job.name(), "--yes");
          CliResult result = CliResult.as(Role.ADMIN, run.cluster(), cancel);
          if (result.exit() != 0) {
            throw new AssertionError(result.toString());
          }
        });
  }

  private void stop(String name) throws Exception {
    run.cluster().signal(name, Signal.STOP);
  }

  private void killAndRestart(String name) {
    run.cluster().kill(name);
    restart(name);
  }

  private void restart(String name) {
    restart(run, name);
  }

  /** Starts a dead process; returns when it serves. */
  static void restart(FlightDelaysRun run, String name) {
    run.cluster().restart(name);
    Await.until(FlightDelaysRun.BOUND, () -> run.cluster().ready(name), () -> name + " serves");
  }
}

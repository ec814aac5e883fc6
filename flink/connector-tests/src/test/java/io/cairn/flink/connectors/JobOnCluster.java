package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Runs a program on three coordinators and two agents, and kills their processes. The id of the
 * program's source must contain the word "source".
 */
final class JobOnCluster implements RunningJob {
  private static final String SOURCE = "source";

  private final FlinkCluster cluster;
  private final JobHandle job;

  /** The last attempt that the injected faults explain. */
  private long explainedAttempt = 1;

  private JobOnCluster(FlinkCluster cluster, JobHandle job) {
    this.cluster = cluster;
    this.job = job;
  }

  /** Starts the cluster and the job, and checks that the source reads on both agents. */
  static JobOnCluster start(Program program) throws Exception {
    FlinkCluster cluster =
        FlinkCluster.named("connectors")
            .coordinators(3)
            .libraries(program.libraries().toArray(String[]::new))
            .start();
    try {
      JobHandle job = cluster.submit("connectors", program.configured());
      job.awaitRunning();
      assertEquals(Set.of("a1", "a2"), job.agentsOf(SOURCE));
      return new JobOnCluster(cluster, job);
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  @Override
  public List<Fault> faults() {
    return List.of(
        new Fault("kill of the leader", this::killLeader),
        restarting("kill of the agent without the control task", () -> killAgent(false)),
        restarting("rescale to 3", () -> rescale(3)),
        restarting("kill of the agent with the control task", () -> killAgent(true)),
        restarting("rescale to 1", () -> rescale(1)));
  }

  private Fault restarting(String name, Step step) {
    return new Fault(
        name,
        () -> {
          step.run();
          explainedAttempt = job.attempt();
        });
  }

  private void killLeader() throws Exception {
    cluster.killLeader();
    job.awaitNextCheckpoint();
    assertEquals(explainedAttempt, job.attempt(), "the leader's death has restarted the job");
  }

  private void killAgent(boolean withControlTask) throws Exception {
    Set<String> control = job.agentsOf(Plan.CONTROL_ID);
    cluster.killAgent(
        job,
        job.agentsOf("").stream()
            .filter(agent -> control.contains(agent) == withControlTask)
            .findFirst()
            .orElseThrow());
  }

  private void rescale(int parallelism) throws Exception {
    job.rescale(parallelism);
    assertEquals(
        parallelism,
        job.info().placement().stream().filter(task -> task.operator().contains(SOURCE)).count());
  }

  @Override
  public void drain() throws Exception {
    job.drain();
    assertHealthy();
  }

  @Override
  public void assertHealthy() throws Exception {
    JobInfo now = job.info();
    assertNotEquals("FAILED", now.state(), now::toString);
    assertTrue(now.attempt() <= explainedAttempt, now::toString);
  }

  @Override
  public String describe() throws Exception {
    return job.info().toString();
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}

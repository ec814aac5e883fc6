package io.cairn.demo.flink;

import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CairnMain;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs the job on three coordinators and two agents of Cairn. */
final class CairnEngine implements Engine {
  /** The submission outlasts the slow answers of an overloaded machine. */
  private static final int REQUEST_SECONDS = 300;

  private final LocalCluster cluster;
  private final Jars jars;
  private String killed = "";

  CairnEngine(LocalCluster cluster, Jars jars) {
    this.cluster = cluster;
    this.jars = jars;
  }

  @Override
  public void start(DemoJob job) throws Exception {
    cluster.start();
    List<String> words = new ArrayList<>(List.of("flink", "sql", job.script().toString()));
    words.add("--flink-home=" + jars.flink());
    words.add("--request-timeout=" + REQUEST_SECONDS);
    words.add("--library=" + jars.demo());
    words.add(
        "--coordinators="
            + cluster.adminAddresses().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(",")));
    DemoJob.SETTINGS.forEach(setting -> words.add("-D" + setting));
    ChildProcess client =
        Jvm.ofCluster(cluster.directory())
            .quick(FlinkEngine.HEAP_MIB)
            .with("-Dcairn.home=" + System.getProperty("cairn.home", ""))
            .launch(CairnMain.class, words.toArray(String[]::new))
            .start("cairn flink sql", job.directory().resolve("client.log"));
    Await.submitted(this, client);
  }

  @Override
  public boolean killLeader() throws InterruptedException {
    try {
      killed = cluster.admin().cluster().leaderId();
    } catch (AdminException noLeader) {
      return false;
    }
    if (!killed.isEmpty()) {
      cluster.kill(killed);
    }
    return !killed.isEmpty();
  }

  @Override
  public Optional<Boolean> hasCompleted(long checkpoint) throws InterruptedException {
    return job().map(job -> job.lastCompleted() >= checkpoint && job.counts().aborted() == 0);
  }

  @Override
  public boolean hasFinished() throws InterruptedException {
    return job().filter(job -> job.state().equals("FINISHED")).isPresent();
  }

  @Override
  public void requireAlive() throws IOException {
    List<String> dead = cluster.dead().stream().filter(name -> !name.equals(killed)).toList();
    if (!dead.isEmpty()) {
      throw new IOException("a process has ended unexpectedly:" + cluster.described(dead));
    }
  }

  @Override
  public String describedJob() throws InterruptedException {
    return job()
        .map(job -> ("the job is " + job.state() + " " + job.reason()).strip())
        .orElse("the cluster does not report the job");
  }

  /** Returns the job, or nothing while the cluster does not answer. */
  private Optional<JobInfo> job() throws InterruptedException {
    try {
      return Optional.of(cluster.admin().job(1).info());
    } catch (AdminException notYet) {
      return Optional.empty();
    }
  }
}

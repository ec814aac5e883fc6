package io.cairn.demo.flink;

import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CairnMain;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs the job on three coordinators and two agents of Cairn, with their default settings. */
record CairnEngine(LocalCluster cluster, Jars jars) implements Engine {
  @Override
  public void start(DemoJob job) throws IOException, InterruptedException {
    cluster.start();
    List<String> words = new ArrayList<>(List.of("flink", "sql", job.script().toString()));
    words.add("--flink-home=" + jars.flink());
    words.add("--library=" + jars.demo());
    words.add(
        "--coordinators="
            + cluster.adminAddresses().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(",")));
    DemoJob.SETTINGS.forEach(setting -> words.add("-D" + setting));
    Jvm.ofCluster(cluster.directory())
        .quick(FlinkEngine.HEAP_MIB)
        .with("-Dcairn.home=" + System.getProperty("cairn.home", ""))
        .launch(CairnMain.class, words.toArray(String[]::new))
        .start("cairn flink sql", job.directory().resolve("client.log"))
        .awaitSuccess(Await.BOUND);
  }

  @Override
  public long checkpointInProgress() throws InterruptedException {
    return job().running().stream().findFirst().orElse(0L);
  }

  @Override
  public void killLeader() throws InterruptedException {
    cluster.kill(cluster.admin().cluster().leaderId());
  }

  @Override
  public boolean hasCompleted(long checkpoint) throws InterruptedException {
    JobInfo job = job();
    return job.lastCompleted() >= checkpoint && job.counts().aborted() == 0;
  }

  @Override
  public boolean hasFinished() throws InterruptedException {
    return job().state().equals("FINISHED");
  }

  private JobInfo job() throws InterruptedException {
    return cluster.admin().job(1).info();
  }
}

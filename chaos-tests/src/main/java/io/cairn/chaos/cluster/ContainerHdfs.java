package io.cairn.chaos.cluster;

import io.cairn.cli.hdfs.HdfsProcesses;
import io.cairn.cli.hdfs.HdfsServerMain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a NameNode and a DataNode in containers of Cairn's image, which has Hadoop's servers. */
final class ContainerHdfs implements HdfsProcesses {
  private final String network;
  private final String nameNode;

  private ContainerHdfs(String network, String nameNode) {
    this.network = network;
    this.nameNode = nameNode;
  }

  /** Starts both servers at these addresses. Their containers are removed with the network. */
  static ContainerHdfs launch(String network, Path directory, String nameNode, String dataNode)
      throws IOException, InterruptedException {
    ContainerHdfs hdfs = new ContainerHdfs(network, nameNode);
    HdfsProcesses.write(
        Map.of(
            "fs.defaultFS",
            hdfs.uri().toString(),
            "hadoop.tmp.dir",
            directory.toString(),
            "dfs.datanode.hostname",
            dataNode,
            "dfs.namenode.datanode.registration.ip-hostname-check",
            "false",
            "dfs.namenode.safemode.extension",
            "0",
            "dfs.permissions.enabled",
            "false",
            "dfs.heartbeat.interval",
            "1",
            "dfs.replication",
            "1"),
        Files.createDirectories(directory).resolve("servers.xml"));
    hdfs.run("format", "--rm", nameNode, directory);
    hdfs.run("namenode", "--detach", nameNode, directory);
    hdfs.run("datanode", "--detach", dataNode, directory);
    hdfs.awaitWritable();
    return hdfs;
  }

  private void run(String action, String mode, String address, Path directory) throws IOException {
    List<String> all = new ArrayList<>(List.of("docker", "run", mode, "--no-healthcheck"));
    all.addAll(List.of("--name", container(action), "--label", network, "--hostname", action));
    all.addAll(List.of("--network", network, "--ip", address, "--entrypoint", "java"));
    all.addAll(Docker.asThisUser());
    all.addAll(List.of("--volume", directory + ":" + directory, Docker.IMAGE));
    all.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    all.addAll(List.of("-cp", "/opt/cairn/lib/*", HdfsServerMain.class.getName()));
    all.addAll(List.of(action, directory.resolve("servers.xml").toString()));
    var unused = Docker.run(all.toArray(String[]::new));
  }

  private String container(String server) {
    return network + "-" + server;
  }

  @Override
  public URI uri() {
    return URI.create("hdfs://" + nameNode + ":8020");
  }

  @Override
  public long pid(String server) {
    try {
      return Long.parseLong(
          Docker.run("docker", "inspect", "--format", "{{.State.Pid}}", container(server)));
    } catch (IOException gone) {
      return 0;
    }
  }

  @Override
  public void kill(String server) throws IOException {
    var unused = Docker.run("docker", "kill", container(server));
    unused = Docker.run("docker", "wait", container(server));
  }

  @Override
  public void start(String server) throws IOException {
    var unused = Docker.run("docker", "start", container(server));
  }

  @Override
  public void close() {}
}

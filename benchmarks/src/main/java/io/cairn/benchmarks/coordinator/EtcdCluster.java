package io.cairn.benchmarks.coordinator;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a three-member etcd cluster with default settings, for comparison with Cairn. If etcd is not
 * installed, this class does nothing.
 */
final class EtcdCluster implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final Path PROGRAM = Path.of("/usr/bin/etcd");
  private static final Pattern CHANGES =
      Pattern.compile("(?m)^etcd_server_leader_changes_seen_total (\\S+)$");

  private final Path directory;
  private final List<Integer> ports;
  private final List<ChildProcess> members = new ArrayList<>();

  private EtcdCluster(Path directory, List<Integer> ports) {
    this.directory = directory;
    this.ports = ports;
  }

  static EtcdCluster in(Path directory) throws IOException {
    return new EtcdCluster(directory, FreePorts.find(2 * MEMBERS));
  }

  void start() throws IOException {
    if (!Files.isExecutable(PROGRAM)) {
      return;
    }
    List<String> all = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      all.add("e" + i + "=" + url(MEMBERS + i));
    }
    for (int i = 0; i < MEMBERS; i++) {
      members.add(
          OverloadBenchmark.start(
              directory,
              PROGRAM.toString(),
              "--name=e" + i,
              "--data-dir=" + directory.resolve("e" + i),
              "--listen-client-urls=" + url(i),
              "--advertise-client-urls=" + url(i),
              "--listen-peer-urls=" + url(MEMBERS + i),
              "--initial-advertise-peer-urls=" + url(MEMBERS + i),
              "--initial-cluster=" + String.join(",", all)));
    }
  }

  private String url(int port) {
    return "http://127.0.0.1:" + ports.get(port);
  }

  /**
   * Reports the highest number of leader changes that any member has seen, including the first
   * election.
   */
  void report(BenchReport report) throws InterruptedException {
    HttpClient client = HttpClient.newHttpClient();
    double most = 0;
    for (int i = 0; i < members.size(); i++) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url(i) + "/metrics"))
              .timeout(Duration.ofSeconds(30))
              .build();
      try {
        Matcher found = CHANGES.matcher(client.send(request, BodyHandlers.ofString()).body());
        most = found.find() ? Math.max(most, Double.parseDouble(found.group(1))) : most;
      } catch (IOException unreachable) {
        report.detail("etcd member " + i, "does not answer");
      }
    }
    if (!members.isEmpty()) {
      report.limit("busyEtcdLeaderChanges", most);
    }
  }

  @Override
  public void close() {
    members.forEach(ChildProcess::kill);
  }
}

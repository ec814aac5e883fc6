package io.cairn.cli;

import io.cairn.admin.AdminClient;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.client.AdminClients;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Initializes the HTTP client and the JSON reader on another core, while picocli reads the
 * annotations of a command. Each of the two takes about a third of a short command's time.
 */
final class ClientPreloading {
  private static final Set<String> ASKING =
      Set.of(
          "status",
          "health",
          "events",
          "operation",
          "member",
          "leader",
          "job",
          "checkpoint",
          "savepoint",
          "pool");

  private ClientPreloading() {}

  /**
   * Begins the work if the command probably asks a cluster. Wait for the result before the command
   * runs, because two threads that initialize the same classes can block each other.
   */
  static CompletableFuture<Void> begin(List<String> words) {
    if (words.isEmpty() || !(ASKING.contains(words.get(0)) || words.contains("list"))) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.runAsync(
        ClientPreloading::load, work -> new Thread(work, "preload").start());
  }

  /** A client connects only for a request. */
  private static void load() {
    AdminClient unusedClient = AdminClients.parse("127.0.0.1:1");
    JobInfo unusedAnswer = Answers.read("{}", JobInfo.class);
  }
}

package io.cairn.coordinator.app;

import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.process.ExitCode;
import io.cairn.process.HaltingFaultHandler;
import io.cairn.process.LastLine;
import io.cairn.process.NameCache;
import io.cairn.process.config.ConfigException;
import io.cairn.process.logging.LogFormat;
import io.cairn.process.logging.LogSetup;
import io.cairn.process.logging.QueuedLog;
import io.cairn.process.logging.RecentLines;
import io.cairn.process.threads.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;

/** The entry point of the coordinator process. */
public final class CoordinatorMain {

  private CoordinatorMain() {}

  /**
   * Runs a coordinator until SIGTERM or Ctrl-C. It prints one line on standard output when it is
   * ready, or one line on standard error if it cannot start.
   *
   * @param configFile the YAML file; see {@link CoordinatorConfig}
   * @return the process's exit code if the coordinator could not start
   */
  public static int run(Path configFile) {
    NameCache.shorten();
    LogFormat.announce(configFile);
    try {
      CoordinatorConfig config = CoordinatorConfig.read(configFile);
      config.logFormat().use(config.self().id());
      QueuedLog.start();
      RecentLines.start(configFile);
      return serve(config);
    } catch (ConfigException e) {
      LastLine.print(String.valueOf(e.getMessage()));
      return ExitCode.USAGE;
    } catch (ReplicaStartException e) {
      LogSetup.silence(); // The other coordinators may still be calling the Raft port.
      LastLine.print("the coordinator cannot start: " + e.getMessage());
      return switch (e.reason()) {
        case DAMAGED -> ExitCode.DATA_DAMAGED;
        case NEWER_RELEASE, DIRECTORY_IN_USE, ADDRESS_IN_USE -> ExitCode.USAGE;
        // The cause may pass, so the code is one after which supervisors start it again.
        case OTHER -> ExitCode.FAILED;
      };
    } catch (IOException e) {
      LastLine.print("the coordinator cannot start: " + e.getMessage());
      return ExitCode.FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.FAILED;
    } finally {
      WriteQueue.flushAll();
    }
  }

  private static int serve(CoordinatorConfig config)
      throws ReplicaStartException, IOException, InterruptedException {
    CoordinatorRuns runs =
        new CoordinatorRuns(
            config, new HaltingFaultHandler(config.self().id()), CoordinatorMain::removed);
    Thread hook = new Thread(() -> stop(runs), "shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      LeaderClasses.loadInBackground();
      runs.run(() -> ready(config.self()));
    } finally {
      Runtime.getRuntime().removeShutdownHook(hook); // It would replace the exit code of a failure.
    }
    return ExitCode.OK;
  }

  private static void ready(ClusterMember self) {
    LastLine.printReady(
        "ready id=%s raft=%s session=%s admin=%s"
            .formatted(self.id(), self.raft(), self.session(), self.admin()));
  }

  /**
   * Ends the process of a removed coordinator. It bypasses the shutdown hook, which would exit with
   * another code. Skipping the hook is safe, because the Raft log is already durable.
   */
  private static void removed(String line) {
    LastLine.print("REMOVED " + line + "; ending with code " + ExitCode.REMOVED);
    Runtime.getRuntime().halt(ExitCode.REMOVED);
  }

  private static void stop(CoordinatorRuns runs) {
    runs.stop();
    WriteQueue.flushAll();
    // A requested stop is not a failure, but the JVM's own exit code would be 143.
    Runtime.getRuntime().halt(ExitCode.OK);
  }
}

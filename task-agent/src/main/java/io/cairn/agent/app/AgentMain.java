package io.cairn.agent.app;

import io.cairn.agent.AgentEnd;
import io.cairn.process.ExitCode;
import io.cairn.process.HaltingFaultHandler;
import io.cairn.process.LastLine;
import io.cairn.process.NameCache;
import io.cairn.process.config.ConfigException;
import io.cairn.process.logging.LogFormat;
import io.cairn.process.logging.QueuedLog;
import io.cairn.process.logging.RecentLines;
import io.cairn.process.threads.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

/** The entry point of the agent process. */
public final class AgentMain {

  private AgentMain() {}

  /**
   * Runs an agent until it gets SIGTERM, needs a new process, or is permanently refused by a
   * coordinator. The method prints one line on standard output when the agent is ready, and one
   * line on standard error if the agent fails.
   *
   * @param configFile the YAML file; see {@link AgentConfig}
   * @return the process's exit code
   */
  public static int run(Path configFile) {
    NameCache.shorten();
    LogFormat.announce(configFile);
    try {
      AgentConfig config = AgentConfig.read(configFile);
      config.logFormat().use(config.id());
      QueuedLog.start();
      RecentLines.start(configFile);
      try (Agent agent = Agent.start(config, new HaltingFaultHandler(config.id()))) {
        // The tasks must end before the process does, even after Ctrl-C or SIGTERM.
        Thread hook = new Thread(() -> stop(agent), "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        LastLine.printReady(
            "ready id="
                + config.id()
                + " data="
                + agent.dataAddress()
                + " metrics="
                + agent.metricsAddress());
        agent.warmUp();
        AgentEnd end = agent.ended().get();
        LastLine.print("agent " + config.id() + " ends: " + end.reason());
        if (end.exitCode() == ExitCode.NEEDS_RESTART) {
          // A job's shutdown hooks might wait for the task that does not end.
          Runtime.getRuntime().halt(end.exitCode());
        }
        return end.exitCode();
      }
    } catch (ConfigException e) {
      LastLine.print(String.valueOf(e.getMessage()));
      return ExitCode.USAGE;
    } catch (IOException | ExecutionException e) {
      LastLine.print("the agent cannot start: " + e.getMessage());
      return ExitCode.FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.FAILED;
    } finally {
      WriteQueue.flushAll();
    }
  }

  private static void stop(Agent agent) {
    boolean askedTo = !agent.ended().isDone();
    if (askedTo) {
      agent.moveTasksAway();
    }
    boolean well = agent.stop();
    WriteQueue.flushAll();
    if (askedTo) {
      // After SIGTERM the JVM would exit with code 143. Set the code here, because a requested stop
      // that went well is not a failure.
      Runtime.getRuntime().halt(well ? ExitCode.OK : ExitCode.FAILED);
    }
  }
}

package io.cairn.chaos.operations;

import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends signals to the cluster's processes, and brings each process back. At most one coordinator
 * and two agents are disturbed at a time, so a majority and one agent always remain. This class is
 * thread-safe.
 */
final class Signals {
  private static final int MAX_AGENTS = 2;

  /** The signals. The process is restarted after the first two, and resumed after the third. */
  enum Kind {
    SIGKILL,
    SIGTERM,
    SIGSTOP
  }

  private final LocalCluster cluster;
  private final Findings findings;
  private final Consumer<String> log;
  private final Set<String> disturbed = new HashSet<>();
  private final Set<Long> signalledPids = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> tally = new TreeMap<>();

  Signals(LocalCluster cluster, Findings findings, Consumer<String> log) {
    this.cluster = cluster;
    this.findings = findings;
    this.log = log;
  }

  /** What the caller does while a process is away. */
  interface Absence {
    void pass() throws InterruptedException, IOException;
  }

  /**
   * Sends the signal, lets the absence pass, and returns when the process serves again. It first
   * waits while this process or too many others are disturbed.
   */
  void disturb(String name, Kind kind, Absence absence) throws InterruptedException, IOException {
    claim(name, kind);
    ChildProcess process = cluster.child(name);
    log.accept(kind + " " + name);
    if (kind == Kind.SIGSTOP) {
      process.signal(Signal.STOP);
      absence.pass();
      process.signal(Signal.CONT);
    } else {
      end(process, kind);
      absence.pass();
      synchronized (this) { // Only one thread at a time may start processes.
        cluster.restart(name);
      }
      var unused = cluster.child(name).awaitReady(Requests.PATIENCE);
    }
    log.accept(name + " is back");
    release(name);
  }

  private synchronized void claim(String name, Kind kind) throws InterruptedException {
    boolean agent = cluster.agents().contains(name);
    Predicate<String> alike = other -> cluster.agents().contains(other) == agent;
    while (disturbed.contains(name)
        || disturbed.stream().filter(alike).count() >= (agent ? MAX_AGENTS : 1)) {
      wait();
    }
    disturbed.add(name);
    tally.merge(kind + (agent ? " agent" : " coordinator"), 1, Integer::sum);
  }

  private synchronized void release(String name) {
    disturbed.remove(name);
    notifyAll();
  }

  private void end(ChildProcess process, Kind kind) throws IOException {
    if (!process.alive()) {
      throw new IOException("cannot send " + kind + ":" + process.described());
    }
    signalledPids.add(process.pid());
    if (kind == Kind.SIGTERM) {
      // ChildProcess.terminate would also close the input, and the process would halt for that.
      process.process().toHandle().destroy();
      boolean unused = process.awaitEnd(Requests.PATIENCE);
      // An agent exits with 1 if job code or an upload was still running.
      int worst = cluster.agents().contains(process.name()) ? 1 : 0;
      findings.check(
          Findings.Invariant.PROCESSES,
          process.exitCode().orElse(Integer.MAX_VALUE) <= worst,
          () -> "after SIGTERM:" + process.described());
    }
    process.kill();
  }

  /** Checks that no process has ended by itself, and returns whether that holds. */
  boolean checkProcesses() {
    boolean holds = true;
    for (String name : cluster.pids().keySet()) {
      ChildProcess process = cluster.child(name);
      OptionalInt code = process.exitCode();
      boolean signalled = signalledPids.contains(process.pid());
      findings.process(name, code, signalled);
      holds &= code.isEmpty() || signalled;
    }
    return holds;
  }

  /** Returns how often each signal was sent to each kind of process. */
  synchronized Map<String, Integer> tally() {
    return new TreeMap<>(tally);
  }
}

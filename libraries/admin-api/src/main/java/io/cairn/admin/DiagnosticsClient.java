package io.cairn.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.answer.MemberText;
import io.cairn.admin.answer.UsageInfo;

/**
 * The routes that look into the processes of a cluster and into its storage. Those about
 * coordinators work without a leader. An instance is immutable and thread-safe.
 */
public final class DiagnosticsClient {
  private final Calls calls;

  DiagnosticsClient(Calls calls) {
    this.calls = calls;
  }

  /** Returns a thread dump of the coordinator that answers. */
  public MemberText replicaThreads() throws InterruptedException {
    return calls.get("replica/threads", MemberText.class);
  }

  /** Returns the recent log of the coordinator that answers. */
  public MemberText replicaLog() throws InterruptedException {
    return calls.get("replica/log", MemberText.class);
  }

  /** Returns a thread dump of a coordinator. */
  public MemberText memberThreads(String id) throws InterruptedException {
    return text("members", id, "threads");
  }

  /** Returns the recent log of a coordinator. */
  public MemberText memberLog(String id) throws InterruptedException {
    return text("members", id, "log");
  }

  /** Returns a thread dump of an agent. */
  public MemberText agentThreads(String id) throws InterruptedException {
    return text("agents", id, "threads");
  }

  /** Returns the recent log of an agent, without the lines of jobs. */
  public MemberText agentLog(String id) throws InterruptedException {
    return text("agents", id, "log");
  }

  /** Returns the metrics of an agent, in the text format of Prometheus. */
  public MemberText agentMetrics(String id) throws InterruptedException {
    return text("agents", id, "metrics");
  }

  /** Measures each job's use of the blob store and of the agents' disks. */
  public UsageInfo usage() throws InterruptedException {
    return calls.read(calls.transport().getSlow("usage"), UsageInfo.class);
  }

  /**
   * Returns the whole answer of a query with the texts that a viewer gets, for a bug report.
   * Coordinators before release 0.6.0 refuse this.
   *
   * @param path the path of the query below {@code /api/v1/}, with its parameters
   */
  public JsonNode redacted(String path) throws InterruptedException {
    return calls.transport().get("redacted/" + path);
  }

  private MemberText text(String group, String id, String what) throws InterruptedException {
    String path = group + "/" + Calls.segment("id", id) + "/" + what;
    return calls.read(calls.transport().getSlow(path), MemberText.class);
  }
}

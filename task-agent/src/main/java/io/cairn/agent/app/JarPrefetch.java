package io.cairn.agent.app;

import io.cairn.protocol.v1.Follow;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the jars of the jobs that this agent follows, so that a takeover does not have to wait
 * for them. Only the agent's decision thread may use this class.
 */
final class JarPrefetch {
  private static final Logger log = LoggerFactory.getLogger(JarPrefetch.class);

  private final JobJars jars;
  private final Executor workers;

  /** The jar of each followed job, once its download has begun. Workers remove failed entries. */
  private final Map<Long, String> fetched = new ConcurrentHashMap<>();

  JarPrefetch(JobJars jars, Executor workers) {
    this.jars = jars;
    this.workers = workers;
  }

  /** Downloads the job's jar once. A failed download is tried again with the next message. */
  void follow(Follow message) {
    long job = message.getJobId();
    String sha256 = message.getJarSha256();
    if (sha256.isEmpty()) {
      fetched.remove(job);
    } else if (!sha256.equals(fetched.put(job, sha256))) {
      workers.execute(
          () -> {
            try {
              var unused = jars.fetch(sha256);
            } catch (IOException | RuntimeException e) {
              log.debug("cannot download the jar of job-{} in advance", job, e);
              fetched.remove(job, sha256);
            }
          });
    }
  }
}

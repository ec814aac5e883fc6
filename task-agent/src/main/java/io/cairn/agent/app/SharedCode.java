package io.cairn.agent.app;

import io.cairn.protocol.v1.JobSpec;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The job's code for one deployment. On this agent, all failover regions of that deployment share
 * it. The code is loaded when the first region takes a reference, and closed when the last
 * reference is closed. This class is thread-safe.
 */
final class SharedCode {
  private final long jobId;
  private final JobJars jars;
  private final JobSpec spec;
  private int users;
  private @Nullable JobCode code;

  SharedCode(long jobId, JobJars jars, JobSpec spec) {
    this.jobId = jobId;
    this.jars = jars;
    this.spec = spec;
  }

  /** A reference to the code. It must be closed exactly once. */
  record Use(JobCode code, SharedCode of) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      of.giveBack();
    }
  }

  /**
   * Returns a reference to the code, and loads the code first if necessary.
   *
   * @throws DeploymentException if the code cannot be loaded, fails to define the job, or defines a
   *     graph that differs from the submitted one
   */
  synchronized Use take() throws IOException, DeploymentException {
    JobCode loaded = code;
    if (loaded == null) {
      loaded = JobCode.load(jobId, jars.fetch(spec.getJarSha256()), spec);
      code = loaded;
    }
    users++;
    return new Use(loaded, this);
  }

  private synchronized void giveBack() throws IOException {
    users--;
    JobCode loaded = code;
    if (users == 0 && loaded != null) {
      code = null;
      loaded.close();
    }
  }
}

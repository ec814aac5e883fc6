package io.cairn.agent.code;

import io.cairn.agent.Thrown;
import io.cairn.protocol.v1.JobSpec;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The job's code for one deployment. On this agent, all failover regions of that deployment share
 * it. The job is defined when the first region takes a reference. Its class loader goes back to
 * {@link JobLoaders} when the last reference is closed. This class is thread-safe.
 */
public final class SharedCode {
  private final long jobId;
  private final JobLoaders loaders;
  private final JobSpec spec;
  private int users;
  private @Nullable Use loaded;

  public SharedCode(long jobId, JobLoaders loaders, JobSpec spec) {
    this.jobId = jobId;
    this.loaders = loaders;
    this.spec = spec;
  }

  /** A reference to the code. It must be closed exactly once for each call of {@link #take}. */
  public record Use(JobCode code, JobLoaders.Entry classes, SharedCode of)
      implements AutoCloseable {
    @Override
    public void close() {
      if (of.isLastUser()) {
        classes.giveBack();
      }
    }
  }

  /**
   * Returns a reference to the code, and loads the code first if necessary.
   *
   * @throws DeploymentException if the code cannot be loaded, fails to define the job, or defines a
   *     graph that differs from the submitted one
   */
  public synchronized Use take() throws IOException, DeploymentException {
    Use use = loaded;
    if (use == null) {
      JobLoaders.Entry classes = loaders.take(jobId, spec);
      try {
        use = new Use(JobCode.load(classes.loader(), spec), classes, this);
      } catch (Throwable e) {
        classes.failed(Thrown.copyOf(e));
        classes.giveBack();
        throw e;
      }
      loaded = use;
    }
    users++;
    return use;
  }

  private synchronized boolean isLastUser() {
    if (--users > 0) {
      return false;
    }
    loaded = null;
    return true;
  }
}

package io.cairn.flink.adapter.client;

import io.cairn.flink.adapter.version.FlinkInterfaces;
import org.apache.flink.client.deployment.ClusterClientFactory;
import org.apache.flink.client.deployment.ClusterDeploymentException;
import org.apache.flink.client.deployment.ClusterDescriptor;
import org.apache.flink.client.deployment.ClusterSpecification;
import org.apache.flink.client.deployment.application.ApplicationConfiguration;
import org.apache.flink.client.program.ClusterClientProvider;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.util.FlinkException;

/**
 * Lets Flink's command, its SQL client and its SQL gateway manage the jobs of the target {@code
 * cairn}. They find this class with Java's service loader.
 */
public final class CairnClusterClientFactory implements ClusterClientFactory<String> {
  @Override
  public boolean isCompatibleWith(Configuration settings) {
    return new CairnExecutorFactory().isCompatibleWith(settings);
  }

  @Override
  public ClusterDescriptor<String> createClusterDescriptor(Configuration settings) {
    return new Descriptor(settings);
  }

  /** Returns a constant, because the settings {@code cairn.*} name the cluster. */
  @Override
  public String getClusterId(Configuration settings) {
    return CairnExecutorFactory.NAME;
  }

  @Override
  public ClusterSpecification getClusterSpecification(Configuration settings) {
    return new ClusterSpecification.ClusterSpecificationBuilder().createClusterSpecification();
  }

  private record Descriptor(Configuration settings) implements FlinkInterfaces.Descriptor {
    @Override
    public String getClusterDescription() {
      return "a cluster of Cairn";
    }

    @Override
    public ClusterClientProvider<String> retrieve(String id) {
      ManagedCluster cluster = Connections.to(settings);
      return () -> new CairnClusterClient(cluster, settings);
    }

    @Override
    public ClusterClientProvider<String> deploySessionCluster(ClusterSpecification size)
        throws ClusterDeploymentException {
      throw new ClusterDeploymentException(
          "Flink cannot start a cluster of Cairn; use 'flink run', and set cairn.pool to give the"
              + " job agents of its own");
    }

    @Override
    public ClusterClientProvider<String> deployApplicationCluster(
        ClusterSpecification size, ApplicationConfiguration program)
        throws ClusterDeploymentException {
      return deploySessionCluster(size);
    }

    @Override
    public void killCluster(String id) throws FlinkException {
      throw new FlinkException(CairnClusterClient.NO_SHUTDOWN);
    }

    @Override
    public void close() {}
  }
}

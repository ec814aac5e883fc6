package io.cairn.flink.adapter.client;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The operations that a client can perform on a Cairn cluster.
 *
 * <p>The class {@code io.cairn.cli.flink.ClusterBridge} has methods with the same signatures, and
 * documents them. It cannot implement this interface, because the two types have separate class
 * loaders that do not see each other's classes. So the signatures use only types of the JDK. Every
 * method reports a failure with an unchecked exception whose message is one line for the user. Any
 * thread may call them.
 */
public interface Cluster {
  long submit(
      String name,
      Map<String, byte[]> resources,
      List<Path> jars,
      Map<String, Long> policy,
      String savepoint,
      boolean collects)
      throws IOException, InterruptedException;

  default OptionalLong failedJob(RuntimeException reported) {
    return OptionalLong.empty();
  }

  default String identity(long job) throws InterruptedException {
    return "/" + job;
  }

  default Optional<Path> reporterPlugin(String factory) throws IOException {
    return Optional.empty();
  }

  String state(long job) throws InterruptedException;

  void awaitFinished(long job) throws InterruptedException;

  void cancel(long job) throws InterruptedException;

  String savepoint(long job, boolean stop) throws InterruptedException;

  Optional<byte[]> request(long job, byte[] request) throws InterruptedException;

  Optional<byte[]> result(long job) throws InterruptedException;

  default String freeName(String name) throws InterruptedException {
    return name;
  }

  default Map<String, Integer> formerChains(String name, String savepoint)
      throws InterruptedException {
    return Map.of();
  }

  void ignored(List<String> settings);

  void note(String line);

  void warn(String line);

  /** Returns a proxy that forwards each call to the bridge's method with the same signature. */
  static ManagedCluster of(Object bridge) {
    InvocationHandler forward =
        (proxy, method, arguments) -> {
          try {
            return bridge
                .getClass()
                .getMethod(method.getName(), method.getParameterTypes())
                .invoke(bridge, arguments);
          } catch (NoSuchMethodException e) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return (ManagedCluster)
        Proxy.newProxyInstance(
            Cluster.class.getClassLoader(), new Class<?>[] {ManagedCluster.class}, forward);
  }
}

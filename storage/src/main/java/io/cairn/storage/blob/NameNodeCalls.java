package io.cairn.storage.blob;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.protocol.ClientProtocol;
import org.apache.hadoop.hdfs.protocol.DatanodeID;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.ExtendedBlock;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;
import org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider;
import org.apache.hadoop.ipc.RPC;
import org.jspecify.annotations.Nullable;

/**
 * Stands between Hadoop's client and its NameNode. It lets a {@link PipelineListener} take part in
 * the calls about a file, and keeps an observer NameNode from answering with old facts. The
 * positions of the arguments are those in {@link ClientProtocol}. This class is thread-safe.
 */
final class NameNodeCalls implements InvocationHandler, Closeable {
  private final ClientProtocol nameNode;
  private final Map<Long, PipelineListener> files;
  private final boolean mayLag;
  private volatile int defaultReplication;

  /**
   * Creates a handler.
   *
   * @param files the files that are being written, by their ids
   */
  NameNodeCalls(ClientProtocol nameNode, Map<Long, PipelineListener> files, boolean mayLag) {
    this.nameNode = nameNode;
    this.files = files;
    this.mayLag = mayLag;
  }

  /**
   * Returns whether an observer may answer the reads of a nameservice. A router uses observers only
   * for a client that asks for them, by its proxy provider or by a setting.
   */
  static boolean mayLag(Configuration settings, URI nameservice) {
    Class<?> provider =
        settings.getClass(
            "dfs.client.failover.proxy.provider." + nameservice.getHost(), Object.class);
    return ObserverReadProxyProvider.class.isAssignableFrom(provider)
        || provider.getName().contains("ObserverRead")
        || settings.getBoolean("dfs.client.rbf.observer.read.enable", false);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws IOException {
    switch (method.getName()) {
      case "addBlock" -> {
        PipelineListener file = files.get((Long) arguments[4]);
        if (file != null) {
          return file.nextBlock(new Allocation(method, arguments), nodes(arguments[3]));
        }
      }
      case "getAdditionalDatanode" ->
          arguments[5] =
              Stream.concat(nodes(arguments[5]).stream(), BadDataNodes.OF_PROCESS.all().stream())
                  .toArray(DatanodeInfo[]::new);
      case "abandonBlock" -> file(arguments[1]).ifPresent(PipelineListener::abandoned);
      case "fsync" -> file(arguments[1]).ifPresent(PipelineListener::synced);
      case "updatePipeline" -> {
        long block = ((ExtendedBlock) arguments[1]).getBlockId();
        files.values().forEach(file -> file.rebuilt(block, List.of((DatanodeID[]) arguments[3])));
      }
      case "complete" -> {
        PipelineListener file = files.get((Long) arguments[3]);
        if (file != null) {
          file.closing();
        }
      }
      case "getBlockLocations",
          "getFileInfo",
          "getFileLinkInfo",
          "getLocatedFileInfo",
          "getListing",
          "isFileClosed" -> {
        if (mayLag) {
          nameNode.msync(); // The observer then waits until it knows all earlier changes.
        }
      }
      default -> {}
    }
    return call(method, arguments);
  }

  private Optional<PipelineListener> file(Object id) {
    return Optional.ofNullable(files.get((Long) id));
  }

  private static List<DatanodeInfo> nodes(@Nullable Object array) {
    return array == null ? List.of() : List.of((DatanodeInfo[]) array);
  }

  private Object call(Method method, Object[] arguments) throws IOException {
    try {
      return method.invoke(nameNode, arguments);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
    }
  }

  @Override
  public void close() {
    RPC.stopProxy(nameNode);
  }

  /** Repeats one call of {@code addBlock} with other wishes. */
  private final class Allocation implements PipelineListener.NextBlock {
    private final Method addBlock;
    private final Object[] arguments;

    Allocation(Method addBlock, Object[] arguments) {
      this.addBlock = addBlock;
      this.arguments = arguments;
    }

    @Override
    public LocatedBlock allocate(
        Collection<DatanodeInfo> excluded, Collection<DatanodeInfo> favored) throws IOException {
      arguments[3] = excluded.toArray(DatanodeInfo[]::new);
      arguments[5] = favored.stream().map(DatanodeInfo::getXferAddr).toArray(String[]::new);
      return (LocatedBlock) call(addBlock, arguments);
    }

    @Override
    public void abandon(LocatedBlock block) throws IOException {
      nameNode.abandonBlock(
          block.getBlock(), (Long) arguments[4], (String) arguments[0], (String) arguments[1]);
    }

    @Override
    public int defaultReplication() throws IOException {
      if (defaultReplication == 0) {
        defaultReplication = nameNode.getServerDefaults().getReplication();
      }
      return defaultReplication;
    }
  }
}

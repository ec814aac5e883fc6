package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FilterFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.viewfs.InodeTree;
import org.apache.hadoop.fs.viewfs.ViewFileSystem;
import org.apache.hadoop.hdfs.DFSClient;
import org.apache.hadoop.hdfs.DFSOutputStream;
import org.apache.hadoop.hdfs.ViewDistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.ClientProtocol;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The uses of members of Hadoop's client that are not public. The client has no interface with
 * which to exclude a DataNode, or to look up a path that does not exist yet. If another version of
 * Hadoop lacks these members, Cairn logs a warning. It fails only where files would not be durable.
 */
final class HdfsInternals {
  private static final Logger LOG = LoggerFactory.getLogger(HdfsInternals.class);

  private HdfsInternals() {}

  /** Passes a new client's calls to its NameNode through a handler, as HBase's HFileSystem does. */
  static void intercept(DFSClient client, InvocationHandler handler) {
    Class<?>[] types = {ClientProtocol.class};
    try {
      field(DFSClient.class, "namenode")
          .set(
              client,
              Proxy.newProxyInstance(ClientProtocol.class.getClassLoader(), types, handler));
    } catch (ReflectiveOperationException e) {
      LOG.warn(
          "with this version of Hadoop, bad DataNodes are not avoided, replicas are not"
              + " counted, and observer NameNodes must not be used",
          e);
    }
  }

  /**
   * Makes a stream rebuild its pipeline without a bad DataNode. By itself, the client would wait
   * for its timeout, and then blame the first DataNode.
   */
  static void dropFromPipeline(DFSOutputStream stream, Predicate<DatanodeInfo> isBad) {
    try {
      Field streamerField = field(DFSOutputStream.class, "streamer");
      Class<?> type = streamerField.getType();
      Object streamer = streamerField.get(stream);
      Socket socket = (Socket) field(type, "s").get(streamer);
      DatanodeInfo[] nodes = (DatanodeInfo[]) field(type, "nodes").get(streamer);
      if (socket == null || nodes == null) {
        return;
      }
      int index = Stream.of(nodes).map(isBad::test).toList().indexOf(true);
      if (index >= 0) {
        Object errors = field(type, "errorState").get(streamer);
        Method blame = errors.getClass().getDeclaredMethod("setBadNodeIndex", int.class);
        blame.setAccessible(true);
        blame.invoke(errors, index);
        // Closing the socket would not wake the threads that wait for it.
        socket.shutdownInput();
        socket.shutdownOutput();
      }
    } catch (IOException e) {
      LOG.debug("the pipeline has ended meanwhile", e);
    } catch (ReflectiveOperationException e) {
      LOG.warn("with this version of Hadoop, a write to a bad DataNode waits for its timeout", e);
    }
  }

  /** Makes the DataNodes sync each block, even if a site's class has dropped the flag for that. */
  static void syncBlocks(DFSOutputStream stream) throws IOException {
    try {
      field(DFSOutputStream.class, "shouldSyncBlock").setBoolean(stream, true);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  /** Returns the mount table that a file system is or has. */
  static Optional<ViewFileSystem> mountTable(FileSystem files) throws IOException {
    try {
      Object table =
          files instanceof ViewDistributedFileSystem
              ? field(ViewDistributedFileSystem.class, "vfs").get(files)
              : files;
      return table instanceof ViewFileSystem view ? Optional.of(view) : Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  /**
   * Looks a path up in a mount table, without a call to any server. Returns nothing unless a link
   * with a single target covers the path.
   */
  static Optional<HadoopClient.Location> follow(ViewFileSystem table, Path path)
      throws IOException {
    try {
      InodeTree<?> tree = (InodeTree<?>) field(ViewFileSystem.class, "fsState").get(table);
      Object found = tree.resolve(path.toUri().getPath(), true);
      // Hadoop wraps the target of such a link in a filter that prepends the target's path.
      if (!(field(found.getClass(), "targetFileSystem").get(found)
          instanceof FilterFileSystem link)) {
        return Optional.empty();
      }
      Path rest = (Path) field(found.getClass(), "remainingPath").get(found);
      FileSystem target = link.getRawFileSystem();
      Path whole = Path.mergePaths(new Path(link.getUri()), rest);
      return Optional.of(new HadoopClient.Location(target, target.makeQualified(whole)));
    } catch (FileNotFoundException noLink) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static IOException unsupported(ReflectiveOperationException cause) {
    return new IOException(
        "this version of Hadoop's client is not supported; use the jars that come with Cairn",
        cause);
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}

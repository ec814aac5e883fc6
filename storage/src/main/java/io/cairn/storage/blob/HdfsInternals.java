package io.cairn.storage.blob;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.hadoop.hdfs.DFSClient;
import org.apache.hadoop.hdfs.DFSOutputStream;
import org.apache.hadoop.hdfs.protocol.ClientProtocol;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two uses of members of Hadoop's client that are not public. The client has no interface with
 * which to exclude a DataNode. If another version of Hadoop lacks these members, Cairn logs a
 * warning, and the client behaves as Hadoop made it.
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

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}

package io.cairn.flink.adapter.task;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import org.apache.flink.streaming.runtime.tasks.OperatorChain;
import org.apache.flink.streaming.runtime.tasks.StreamOperatorWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets Flink's file sinks close their files at a cut, whatever their rolling policy says.
 *
 * <p>A checkpoint with an open file can be restored only until that file is committed, and its
 * restore truncates the file, which ruins all newer checkpoints. A version that drops the sink
 * would never commit the file at all. With closed files, a job can return to the cut and leave it
 * again.
 *
 * <p>Flink has no public way to close the files of a sink that goes on, and the file connector may
 * be missing from the class path. So this class finds the buckets by the names of their fields.
 */
final class OpenFiles {
  private static final Logger log = LoggerFactory.getLogger(OpenFiles.class);

  /**
   * For each class on the way from an operator to its buckets, the field that leads on. The ways
   * are those of {@code FileSink}, of {@code StreamingFileSink}, and of the sink of SQL.
   */
  private static final Map<String, String> FIELDS =
      Map.of(
          "SinkWriterOperator",
          "sinkWriter",
          "FileWriter",
          "activeBuckets",
          "AbstractUdfStreamOperator",
          "userFunction",
          "StreamingFileSink",
          "helper",
          "StreamingFileSinkHelper",
          "buckets",
          "AbstractStreamingWriter",
          "buckets",
          "Buckets",
          "activeBuckets");

  private OpenFiles() {}

  /**
   * Does what {@link OperatorChain#prepareSnapshotPreBarrier} does, and closes the files of each
   * sink after the operators before it have emitted their buffers.
   */
  static void prepareCut(OperatorChain<?, ?> chain, long checkpointId) throws Exception {
    for (StreamOperatorWrapper<?, ?> wrapper : chain.getAllOperators()) {
      if (!wrapper.isClosed()) {
        closeIn(wrapper.getStreamOperator());
        wrapper.getStreamOperator().prepareSnapshotPreBarrier(checkpointId);
      }
    }
  }

  private static void closeIn(Object part) throws IOException {
    for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().startsWith("org.apache.flink.") && FIELDS.containsKey(nameOf(type))) {
        follow(part, type);
      }
    }
  }

  private static String nameOf(Class<?> type) {
    return type.getName().substring(type.getName().lastIndexOf('.') + 1);
  }

  private static void follow(Object part, Class<?> type) throws IOException {
    try {
      Field field = type.getDeclaredField(FIELDS.get(nameOf(type)));
      field.setAccessible(true);
      Object next = field.get(part);
      if (field.getType() == Map.class) {
        for (Object bucket : ((Map<?, ?>) next).values()) {
          Method close = bucket.getClass().getDeclaredMethod("closePartFile");
          close.setAccessible(true);
          close.invoke(bucket);
        }
      } else if (next != null) {
        closeIn(next);
      }
    } catch (InvocationTargetException e) {
      throw new IOException("a file sink could not close its file for the cut", e);
    } catch (ReflectiveOperationException e) {
      log.warn("{} is not built as expected, so its files stay open at the cut", type.getName(), e);
    }
  }
}

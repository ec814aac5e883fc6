package io.cairn.cli.flink;

import io.cairn.api.bare.TableDecoder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads Flink, and the serializers of a job, to decode that job's state. Only jars on this machine
 * are used, because code from the blob store would run with the rights of whoever inspects a job.
 */
public final class FlinkStateCode implements Closeable {
  private final FlinkJars jars;
  private final FlinkCode code;

  /** Opens an installation of Flink together with the job's jar, if there is one. */
  public FlinkStateCode(Path home, @Nullable Path jar, List<Path> libraries) throws IOException {
    jars = FlinkJars.find(home, libraries, System.getProperty("cairn.home", ""));
    try {
      if (jar != null) {
        jars.addProgram(jar);
      }
      code = new FlinkCode(jars);
    } catch (IOException | RuntimeException e) {
      jars.close();
      throw e;
    }
  }

  /** Returns whether a job with this entry class is a Flink job. */
  public static boolean isFlinkJob(String entryClass) {
    return entryClass.equals(FlinkJars.ENTRY_CLASS);
  }

  /** Returns a decoder, which works until this object is closed. */
  public TableDecoder decoder() {
    return (TableDecoder) Objects.requireNonNull(code.invoke(Map.of(), "decoder"));
  }

  @Override
  public void close() throws IOException {
    jars.close();
  }
}

package io.cairn.changes;

import io.cairn.admin.AdminClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A cluster on which one {@link ChangeRun} runs its job. The job's sinks begin empty. */
public interface Testbed {
  /** The exit code of a command, and all that it has printed. */
  record Result(int exitCode, String text) {}

  /**
   * The job's code.
   *
   * @param entryClass a subclass of {@link CountedJob}
   * @param arguments what that subclass needs
   */
  record Code(Path jar, String entryClass, Map<String, String> arguments) {}

  Code code();

  /** Returns a directory for the job file. */
  Path directory();

  /** Returns a client, with which the test only reads. */
  AdminClient client();

  /** Runs {@code cairn} with these words against the cluster, with an empty standard input. */
  Result cairn(List<String> words) throws Exception;

  void set(Conditions conditions) throws Exception;

  /** Lets the job run. */
  void pass(Duration time) throws Exception;

  /** Returns the lines that the sinks with this id have committed, whatever their kinds were. */
  List<String> committed(String sink) throws Exception;

  /** Returns whether the check of a version fails while the store of a sink cannot be reached. */
  default boolean checksStores() {
    return false;
  }
}

package io.cairn.api.files;

import io.cairn.api.TaskContext;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a file that a {@link TransactionalFileSink} writes. The name identifies the writer
 * and is never used twice. It has the form {@code
 * job-JOB.OPERATOR.INSTANCE.ATTEMPT.SEQUENCE.UNIQUE.EXTENSION}. Operator ids cannot contain dots.
 *
 * <p>The second to last field begins with the first digits of the cluster's id, and ends with
 * random digits. Up to release 0.2.0 the whole field was random. The syntax has stayed the same,
 * because older releases must be able to commit these files during an upgrade and after a rollback.
 * As a side effect, a file from release 0.2.0 or earlier seems to belong to another cluster. The
 * sink therefore spares such a file when it deletes the uncommitted files of earlier attempts.
 *
 * @param owner the task that wrote the file
 * @param attempt the job's attempt number when the file was written; it grows with each restart
 */
record SinkFileName(Owner owner, long attempt, long sequence, String unique, String extension) {

  private static final Pattern FORM =
      Pattern.compile(
          "job-(\\d{1,18})\\.([a-z0-9_-]{1,64})\\.(\\d{1,9})\\.(\\d{1,18})\\.(\\d{1,18})"
              + "\\.([0-9a-f]{8})([0-9a-f]{8})\\.([a-z0-9]{1,16})");

  private static final Pattern UUID_FORM =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private static final int CLUSTER_DIGITS = 8;

  /**
   * Identifies one instance of a sink.
   *
   * @param cluster the first digits of the cluster's id
   */
  record Owner(String cluster, long jobId, String operatorId, int instance) {

    static Owner of(TaskContext context) {
      return new Owner(
          digits(context.clusterId()), context.jobId(), context.operatorId(), context.instance());
    }

    /**
     * Returns the first digits of a cluster's id. An id that is not a UUID is first hashed into a
     * UUID.
     */
    private static String digits(String clusterId) {
      String uuid =
          UUID_FORM.matcher(clusterId).matches()
              ? clusterId
              : UUID.nameUUIDFromBytes(clusterId.getBytes(StandardCharsets.UTF_8)).toString();
      return uuid.substring(0, CLUSTER_DIGITS);
    }
  }

  static SinkFileName next(Owner owner, long attempt, long sequence, String extension) {
    String random = UUID.randomUUID().toString().substring(0, CLUSTER_DIGITS);
    return new SinkFileName(owner, attempt, sequence, random, extension);
  }

  /** Parses a file name. Returns nothing if the name does not have this form. */
  static Optional<SinkFileName> parse(String name) {
    Matcher form = FORM.matcher(name);
    if (!form.matches()) {
      return Optional.empty();
    }
    Owner owner =
        new Owner(
            form.group(6),
            Long.parseLong(form.group(1)),
            form.group(2),
            Integer.parseInt(form.group(3)));
    return Optional.of(
        new SinkFileName(
            owner,
            Long.parseLong(form.group(4)),
            Long.parseLong(form.group(5)),
            form.group(7),
            form.group(8)));
  }

  @Override
  public String toString() {
    return "job-"
        + owner.jobId()
        + "."
        + owner.operatorId()
        + "."
        + owner.instance()
        + "."
        + attempt
        + "."
        + sequence
        + "."
        + owner.cluster()
        + unique
        + '.'
        + extension;
  }
}

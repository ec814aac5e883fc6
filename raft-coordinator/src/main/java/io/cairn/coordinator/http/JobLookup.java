package io.cairn.coordinator.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.value.JobId;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the job that a request's path refers to. Texts such as {@code 7} and {@code job-7} are job
 * ids, and so is the id that Flink's tools print. Any text can also be a job's name.
 *
 * <p>One job may have the name {@code 7} or {@code job-7} while another job has the id 7. The same
 * text then matches two jobs. Picking one of them could stop the wrong job, so a command with such
 * a text is refused. {@code id:7} and {@code name:7} are never ambiguous, because a name cannot
 * contain a colon.
 */
public final class JobLookup {
  private static final String PREFIX = "job-";

  /** The prefix that marks a number as an id. */
  public static final String ID = "id:";

  private static final String NAME = "name:";

  /**
   * The value of the query parameter {@code operator} that selects none of the job's operators. No
   * real operator can have this id.
   */
  private static final String NO_OPERATOR = "-";

  private static final Pattern FLINK_ID = Pattern.compile("[0-9a-f]{32}");

  private JobLookup() {}

  /**
   * Returns the job for a command, or for a query that a person typed.
   *
   * @throws ProblemException if no job or two jobs match
   */
  public static JobState find(ClusterState state, String typed) {
    JobState byId = byId(state, typed);
    JobState byName = byName(state, typed);
    if (byId != null && byName != null && !byId.id().equals(byName.id())) {
      throw ProblemException.of(
          409,
          "ambiguous-job",
          ("'%s' is the id of one job and the name of another; nothing was done."
                  + " Write %s%d for %s, or %s%s for %s")
              .formatted(
                  typed, ID, byId.id().value(), byId.spec().name(), NAME, typed, byName.id()));
    }
    return known(byId == null ? byName : byId, typed);
  }

  /**
   * Returns the job for a query that a program sent. If the text matches both an id and a name, the
   * id wins. A program takes its ids from the list of jobs, and must not start failing when another
   * job gets the same number as its name.
   */
  static JobState findIdFirst(ClusterState state, String typed) {
    JobState byId = byId(state, typed);
    return known(byId == null ? byName(state, typed) : byId, typed);
  }

  /** Returns the job that a query refers to in its path. */
  public static JobState asked(ClusterState state, Call call) {
    String typed = call.segment(1);
    return call.fromPerson() ? find(state, typed) : findIdFirst(state, typed);
  }

  /**
   * Returns a filter for the job's operators. The answer lists only the tasks of the operators that
   * pass the filter, which matters because a job may have 10,000 tasks. The query parameter {@code
   * operator} selects one operator, or none if its value is {@code -}. Without the parameter, all
   * operators are selected.
   */
  public static Predicate<OperatorNode> operators(Call call, JobGraph graph) {
    String id = call.query().get("operator");
    if (id == null) {
      return any -> true;
    }
    if (!id.equals(NO_OPERATOR) && graph.operator(id) == null) {
      throw Body.wrong("operator", "the job has no operator called '" + id + "'");
    }
    return node -> node.id().equals(id);
  }

  /**
   * Returns the job that has a savepoint. If the user typed a name, that is the newest job with
   * both the name and the savepoint. If there is none, the result is that of {@link #find}.
   */
  public static JobState withSavepoint(ClusterState state, String typed, String savepoint) {
    JobState found = find(state, typed);
    return isName(typed, found)
        ? NameHistory.jobs(state, found.spec().name()).stream()
            .filter(job -> has(job, savepoint))
            .findFirst()
            .orElse(found)
        : found;
  }

  private static boolean has(JobState job, String savepoint) {
    return Stream.concat(job.completed().stream(), job.unfinished().stream())
        .map(CheckpointState::savepoint)
        .anyMatch(info -> info != null && info.name().equals(savepoint));
  }

  /** Returns whether the job was found by its name. */
  public static boolean isName(String typed, JobState found) {
    return typed.equals(found.spec().name()) || typed.startsWith(NAME);
  }

  private static JobState known(@Nullable JobState found, String typed) {
    if (found == null) {
      throw ProblemException.of(404, "no-such-job", "there is no job '" + typed + "'");
    }
    return found;
  }

  /**
   * Parses a number that is at least 1. Any other text causes a reply with status 400 that names
   * the field.
   */
  public static long positive(String field, String text) {
    try {
      long number = Long.parseLong(text);
      if (number >= 1) {
        return number;
      }
    } catch (NumberFormatException e) {
      // fall through to the same error as for a negative number
    }
    throw Body.wrong(field, "should be a number of 1 or more, but is '" + text + "'");
  }

  private static @Nullable JobState byName(ClusterState state, String text) {
    return state.jobNamed(text.startsWith(NAME) ? text.substring(NAME.length()) : text);
  }

  private static @Nullable JobState byId(ClusterState state, String text) {
    String prefix = text.startsWith(ID) ? ID : text.startsWith(PREFIX) ? PREFIX : "";
    String digits = text.substring(prefix.length());
    if (FLINK_ID.matcher(digits).matches()) {
      return state.jobs().entries().values().stream()
          .filter(job -> flinkId(state, job).equals(digits))
          .findFirst()
          .orElse(null);
    }
    if (digits.isEmpty()
        || digits.length() > 18
        || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return null;
    }
    long id = Long.parseLong(digits);
    return id == 0 ? null : state.job(new JobId(id));
  }

  /** Repeats the calculation of the runner for Flink, which prints the lower half first. */
  private static String flinkId(ClusterState state, JobState job) {
    UUID hash =
        UUID.nameUUIDFromBytes((state.clusterId() + "/" + job.id().value()).getBytes(UTF_8));
    return "%016x%016x".formatted(hash.getLeastSignificantBits(), hash.getMostSignificantBits());
  }
}

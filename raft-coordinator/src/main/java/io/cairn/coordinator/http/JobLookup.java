package io.cairn.coordinator.http;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the job that a path names: {@code 7} and {@code job-7} are ids, all else is a name.
 *
 * <p>But a job may be called {@code 7}, or {@code job-7}, and have another number: then {@code 7}
 * means two jobs. A command that took one of them would now and then end the wrong one, so it takes
 * neither. {@code id:7} and {@code name:7} never mean two, as no name has a colon.
 */
public final class JobLookup {
  private static final String PREFIX = "job-";

  /** Before a number that is no name. */
  public static final String ID = "id:";

  private static final String NAME = "name:";

  /** No operator can be called so. */
  private static final String NO_OPERATOR = "-";

  private JobLookup() {}

  /**
   * For a command, or a person's question.
   *
   * @throws ProblemException when there is none, or when two are meant
   */
  public static JobState find(ClusterState state, String typed) {
    JobState byId = byId(state, typed);
    JobState byName = byName(state, typed);
    if (byId != null && byName != null && !byId.id().equals(byName.id())) {
      throw ProblemException.of(
          409,
          "ambiguous-job",
          ("'%s' is the number of one job and the name of another; nothing was done."
                  + " Write %s%d for %s, or %s%s for %s")
              .formatted(
                  typed, ID, byId.id().value(), byId.spec().name(), NAME, typed, byName.id()));
    }
    return known(byId == null ? byName : byId, typed);
  }

  /**
   * For a program's question: it took the number from a list of jobs, and must not fail when
   * somebody gives another job that name.
   */
  static JobState findIdFirst(ClusterState state, String typed) {
    JobState byId = byId(state, typed);
    return known(byId == null ? byName(state, typed) : byId, typed);
  }

  /** The job that the path of a question names. */
  public static JobState asked(ClusterState state, Call call) {
    String typed = call.segment(1);
    return call.fromPerson() ? find(state, typed) : findIdFirst(state, typed);
  }

  /**
   * Of which operators the tasks are wanted: of all, of the one that the question names, or, for
   * {@code -}, of none. A job may have 10,000 tasks, of which nobody sees most.
   */
  public static Predicate<OperatorNode> operators(Call call, JobGraph graph) {
    String id = call.query().get("operator");
    if (id == null) {
      return any -> true;
    }
    if (!id.equals(NO_OPERATOR) && graph.operator(id) == null) {
      throw Body.wrong("operator", "the job has none that is called '" + id + "'");
    }
    return node -> node.id().equals(id);
  }

  /** Whether the job was found by its name. */
  public static boolean isName(String typed, JobState found) {
    return typed.equals(found.spec().name()) || typed.startsWith(NAME);
  }

  private static JobState known(@Nullable JobState found, String typed) {
    if (found == null) {
      throw ProblemException.of(404, "no-such-job", "there is no job '" + typed + "'");
    }
    return found;
  }

  /** A number of 1 or more, or a 400 that names the field. */
  public static long positive(String field, String text) {
    try {
      long number = Long.parseLong(text);
      if (number >= 1) {
        return number;
      }
    } catch (NumberFormatException e) {
      // the same answer as for a negative number
    }
    throw Body.wrong(field, "should be a number of 1 or more, is '" + text + "'");
  }

  private static @Nullable JobState byName(ClusterState state, String text) {
    return state.jobNamed(text.startsWith(NAME) ? text.substring(NAME.length()) : text);
  }

  private static @Nullable JobState byId(ClusterState state, String text) {
    String prefix = text.startsWith(ID) ? ID : text.startsWith(PREFIX) ? PREFIX : "";
    String digits = text.substring(prefix.length());
    if (digits.isEmpty()
        || digits.length() > 18
        || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return null;
    }
    long id = Long.parseLong(digits);
    return id == 0 ? null : state.job(new JobId(id));
  }
}

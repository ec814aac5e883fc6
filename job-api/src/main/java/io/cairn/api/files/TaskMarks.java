package io.cairn.api.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The marks in the directory of one sink task, and the rules for what they prove. This class has no
 * side effects; {@link CommitMarks} reads and writes the files.
 *
 * <p>All jobs whose sinks have the same id share the directory. Only jobs of the same name follow
 * each other, while others may run side by side. So each job leaves a <em>label</em> with the hash
 * of its name, and a horizon carries that hash too. A horizon also replaces the labels of the jobs
 * before it, so it covers a job without a label, but never one with another label.
 */
record TaskMarks(List<Mark> all) {
  /** A task keeps the marks of so many attempts for each name of a job, and one horizon. */
  static final int KEPT = 8;

  private static final Pattern FILE =
      Pattern.compile(
          "job-(\\d{1,18})\\.(\\d{1,18})\\.(?:(\\d{1,18})|(and-older|named)(?:-([0-9a-f]{32}))?)");

  private static final Comparator<Mark> BY_ATTEMPT =
      Comparator.comparingLong(Mark::job).thenComparingLong(Mark::attempt);

  enum Kind {
    /** The commit has begun for the files of the attempt up to the sequence number. */
    COMMIT,
    /** The attempt and all older ones count as committed. */
    HORIZON,
    /** The job has this name, and has said so from the attempt on. */
    LABEL
  }

  /**
   * One empty file.
   *
   * @param name the hash of the job's name. It is empty in the mark of a commit, and in a horizon
   *     of release 0.6.0
   */
  record Mark(Kind kind, long job, long attempt, long sequence, String name) {
    static Mark of(SinkFileName file) {
      return new Mark(Kind.COMMIT, file.owner().jobId(), file.attempt(), file.sequence(), "");
    }

    static Optional<Mark> parse(String fileName) {
      Matcher form = FILE.matcher(fileName);
      if (!form.matches()) {
        return Optional.empty();
      }
      long job = Long.parseLong(form.group(1));
      long attempt = Long.parseLong(form.group(2));
      if (form.group(3) != null) {
        return Optional.of(new Mark(Kind.COMMIT, job, attempt, Long.parseLong(form.group(3)), ""));
      }
      Kind kind = form.group(4).equals("named") ? Kind.LABEL : Kind.HORIZON;
      return Optional.of(
          new Mark(kind, job, attempt, 0, form.group(5) == null ? "" : form.group(5)));
    }

    String fileName() {
      String end =
          switch (kind) {
            case COMMIT -> Long.toString(sequence);
            case HORIZON -> "and-older";
            case LABEL -> "named";
          };
      return "job-" + job + "." + attempt + "." + end + (name.isEmpty() ? "" : "-" + name);
    }

    /** Returns whether both are marks of commits of one attempt, and this one is not behind. */
    boolean includes(Mark other) {
      return kind == Kind.COMMIT
          && other.kind == Kind.COMMIT
          && BY_ATTEMPT.compare(this, other) == 0
          && sequence >= other.sequence;
    }
  }

  /** Returns whether the commit of a file has begun. */
  boolean covers(Mark file) {
    return all.stream().anyMatch(mark -> mark.includes(file) || isHorizonOf(mark, file));
  }

  private boolean isHorizonOf(Mark horizon, Mark file) {
    if (horizon.kind() != Kind.HORIZON || BY_ATTEMPT.compare(horizon, file) < 0) {
      return false;
    }
    if (horizon.job() == file.job()) {
      return true;
    }
    // Release 0.6.0 has deleted the marks of any older job, but only those from before its label.
    return horizon.name().isEmpty()
        ? labelsOf(file.job()).noneMatch(label -> label.attempt() <= file.attempt())
        : labelsOf(file.job()).allMatch(label -> label.name().equals(horizon.name()));
  }

  boolean hasLabel(long job) {
    return labelsOf(job).findAny().isPresent();
  }

  /** Returns whether a job whose name has this hash has begun a commit. */
  boolean hasOutputOf(String name) {
    return all.stream()
        .filter(mark -> mark.kind() != Kind.LABEL)
        .anyMatch(
            mark ->
                mark.name().equals(name)
                    || labelsOf(mark.job()).anyMatch(label -> label.name().equals(name)));
  }

  private Stream<Mark> labelsOf(long job) {
    return all.stream().filter(mark -> mark.kind() == Kind.LABEL && mark.job() == job);
  }

  /** Returns the horizon that is due for the job with this label and its predecessors. */
  Optional<Mark> nextHorizon(Mark label) {
    return all.stream()
        .filter(mark -> mark.kind() != Kind.HORIZON && isOfSameName(mark, label))
        .filter(mark -> all.stream().noneMatch(one -> isOwnHorizonOf(one, mark, label)))
        .map(mark -> new Mark(Kind.HORIZON, mark.job(), mark.attempt(), 0, label.name()))
        .distinct()
        .sorted(BY_ATTEMPT.reversed())
        .skip(KEPT)
        .findFirst();
  }

  TaskMarks with(Mark more) {
    List<Mark> both = new ArrayList<>(all);
    both.add(more);
    return new TaskMarks(both);
  }

  /**
   * Returns the marks that the job with this label may delete. Labels come last, because a mark
   * whose label is gone would never be deleted.
   */
  List<Mark> redundant(Mark label) {
    return all.stream()
        .filter(mark -> all.stream().anyMatch(other -> replaces(other, mark, label)))
        .sorted(Comparator.comparing(Mark::kind))
        .toList();
  }

  private boolean replaces(Mark other, Mark mark, Mark label) {
    return !other.equals(mark)
        && switch (mark.kind()) {
          case COMMIT ->
              other.includes(mark)
                  || (isOfSameName(mark, label) && isOwnHorizonOf(other, mark, label));
          case HORIZON -> mark.name().equals(label.name()) && isOwnHorizonOf(other, mark, label);
          case LABEL ->
              mark.name().equals(label.name())
                  && mark.job() < other.job()
                  && isOwnHorizonOf(other, mark, label);
        };
  }

  private boolean isOfSameName(Mark mark, Mark label) {
    return mark.job() == label.job()
        || labelsOf(mark.job()).anyMatch(one -> one.name().equals(label.name()));
  }

  private static boolean isOwnHorizonOf(Mark horizon, Mark mark, Mark label) {
    return horizon.kind() == Kind.HORIZON
        && horizon.name().equals(label.name())
        && BY_ATTEMPT.compare(horizon, mark) >= 0;
  }
}

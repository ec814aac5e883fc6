package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One event of the {@link Timeline}, or several alike that have been folded.
 *
 * @param sequence its place in the order of recording; a repeat moves the entry to the end
 * @param firstWallMillis when it first happened, by the leader's clock
 * @param jobId the job's id, or 0 if it concerns no job
 * @param member the coordinator or agent that it concerns, or an empty string
 * @param who the user who caused it, or an empty string
 * @param text what happened last, for people; it may have the marks of private text
 * @param alarm the key of the alarm that began or ended, or an empty string
 * @param ended whether that alarm ended
 */
@Editable
@Field(value = 33, level = RuleLevel.TIMELINE)
public record TimelineEntry(
    @Field(1) long sequence,
    @Field(2) long firstWallMillis,
    @Field(3) long lastWallMillis,
    @Field(4) long count,
    @Field(5) Kind kind,
    @Field(6) long jobId,
    @Field(7) String job,
    @Field(8) String member,
    @Field(9) String who,
    @Field(10) String text,
    @Field(11) @Nullable CheckpointDigest checkpoint,
    @Field(12) String alarm,
    @Field(13) boolean ended)
    implements TimelineEntryEdit.With {

  /** No entry takes more than this in a snapshot, apart from its texts and its checkpoint. */
  private static final int FIXED_BYTES = 80;

  /** Matches what differs between repeats: numbers, and private text, which may quote a record. */
  private static final Pattern VARYING =
      Pattern.compile("\\x{FDD0}[^\\x{FDD1}]*\\x{FDD1}?|\\b[0-9]+\\b");

  private static final Pattern NUMBERS = Pattern.compile("\\b[0-9]+\\b");

  /** Ends the text of an entry that stands for several causes. */
  private static final String MIXED = " (the earlier ones differed)";

  /** What an entry is about. */
  public enum Kind implements Coded {
    LEADER,
    MEMBER,
    AGENT,
    EXCLUSION,
    JOB,
    RESTART,
    UPGRADE,
    RESCALE,
    COMMAND,
    ALARM,
    CHECKPOINT;

    /** Returns the name that the HTTP API uses. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Bounds the text. */
  public TimelineEntry {
    text = Text.reason(text);
  }

  /** Returns an event that has happened once, and that concerns no job and no member. */
  public static TimelineEntry of(long wallMillis, Kind kind, String text) {
    return new TimelineEntry(
        0, wallMillis, wallMillis, 1, kind, 0, "", "", "", text, null, "", false);
  }

  /** Returns this event as one of a job, if that is known. */
  public TimelineEntry about(@Nullable JobState of) {
    return of == null ? this : with().jobId(of.id().value()).job(of.spec().name()).done();
  }

  /** Entries of one subject are folded with each other, and share their room. */
  String subject() {
    return String.join(" ", kind.name(), job, job.isEmpty() ? member : "");
  }

  /** Returns whether the events are alike, apart from their numbers and their private texts. */
  boolean resembles(TimelineEntry other) {
    return jobId == other.jobId
        && member.equals(other.member)
        && who.equals(other.who)
        && alarm.equals(other.alarm)
        && ended == other.ended
        && shape().equals(other.shape());
  }

  private String shape() {
    return VARYING.matcher(text.replace(MIXED, "")).replaceAll("");
  }

  /** Returns whether an event that {@link #resembles} this one also has the same cause. */
  boolean hasCauseOf(TimelineEntry other) {
    return !other.isMixed() && cause().equals(other.cause());
  }

  boolean isMixed() {
    return text.endsWith(MIXED);
  }

  /** The numbers of a command are its point. A slow checkpoint's cause is its longest step. */
  private String cause() {
    return kind == Kind.COMMAND || kind == Kind.RESCALE
        ? text
        : NUMBERS.matcher(text).replaceAll("") + (checkpoint == null ? "" : checkpoint.slowStep());
  }

  /** Returns this event together with the earlier ones of an entry. */
  TimelineEntry after(TimelineEntry earlier, boolean mixed) {
    boolean fits = bytesOf(text, MIXED) <= Text.MAX_REASON_BYTES;
    return with()
        .firstWallMillis(earlier.firstWallMillis)
        .count(earlier.count + 1)
        .text(mixed && fits ? text + MIXED : text)
        .done();
  }

  /** Returns an upper bound for the entry's size in a snapshot. */
  long bytes() {
    return FIXED_BYTES
        + bytesOf(job, member, who, text, alarm)
        + (checkpoint == null ? 0 : checkpoint.bytes());
  }

  static int bytesOf(String... texts) {
    return String.join("", texts).getBytes(StandardCharsets.UTF_8).length;
  }
}

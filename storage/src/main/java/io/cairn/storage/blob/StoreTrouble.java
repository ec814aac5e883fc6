package io.cairn.storage.blob;

import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.security.AccessControlException;

/**
 * The known causes for which a store refuses a request or does not answer, each with its remedy.
 * The message of such a failure begins with its cause. That is for people. A program asks {@link
 * #of}, because a job's own exception may have any message.
 */
public enum StoreTrouble {
  EXPIRED_CREDENTIALS(
      "the store's credentials have expired",
      "renew the credentials; restart the process unless it reads them from a file"),
  UNKNOWN_CREDENTIALS(
      "the store's credentials are revoked or mistyped",
      "issue a new key, or correct its id; restart the process unless it reads it from a file"),
  WRONG_SECRET(
      "the store's credentials have a wrong secret key",
      "correct the key; restart the process unless it reads it from a file"),
  NO_CREDENTIALS(
      "no credentials for the store can be obtained",
      "check the access keys, the credentials file, or the role and its trust policy"),
  WRONG_CLOCK("the store rejects the time of this machine", "set the machine's clock"),
  THROTTLED(
      "the store throttles requests or is overloaded",
      "lengthen the checkpoint intervals, or raise the store's limit for requests"),
  ARCHIVED(
      "the file is in an archive storage class",
      "exempt the store's root from lifecycle rules that archive objects"),
  DELETION_DENIED(
      "the store denies deletions", "allow Cairn to delete files (on S3: s3:DeleteObject)"),
  ACCESS_DENIED(
      "the store denies access",
      "check the policies of the bucket, of the role and of the encryption key"),
  QUOTA(
      "a quota of the store is used up", "raise the quota, or delete files that count against it"),
  DIRECTORY_FULL(
      "a directory of the store is full",
      "move files out of it; a file sink can write to partitions instead"),
  UNKNOWN_HOST(
      "the store is unavailable, because its name does not resolve",
      "check the DNS and the store's address"),
  UNAVAILABLE("the store is unavailable", "look at the store and the network path to it");

  private static final Map<String, StoreTrouble> BY_S3_CODE =
      Map.of(
          "ExpiredToken", EXPIRED_CREDENTIALS,
          "TokenRefreshRequired", EXPIRED_CREDENTIALS,
          "InvalidAccessKeyId", UNKNOWN_CREDENTIALS,
          "InvalidToken", UNKNOWN_CREDENTIALS,
          "InvalidTokenId", UNKNOWN_CREDENTIALS,
          "SignatureDoesNotMatch", WRONG_SECRET,
          "RequestTimeTooSkewed", WRONG_CLOCK,
          "InvalidObjectState", ARCHIVED);

  /** Matches how versions 1 and 2 of the AWS SDK describe an answer of S3. */
  private static final Pattern S3_ANSWER =
      Pattern.compile("Service: (?:Amazon )?S3[;,] Status Code: ([0-9]{3})");

  /** Matches how HDFS describes its quotas of names, of space and of a storage type. */
  private static final Pattern HDFS_QUOTA =
      Pattern.compile(
          "(The NameSpace quota|The DiskSpace quota|Quota by storage type) .{0,2000}is exceeded");

  private final String cause;
  private final String advice;

  StoreTrouble(String cause, String advice) {
    this.cause = cause;
    this.advice = advice;
  }

  /** Returns the cause, in a few words. */
  public String cause() {
    return cause;
  }

  /** Returns the step that an operator should take. */
  public String advice() {
    return advice;
  }

  boolean isDenial() {
    return this == ARCHIVED || this == DELETION_DENIED || this == ACCESS_DENIED;
  }

  /** Carries a trouble in an exception of any class. */
  private static final class Mark extends Exception {
    private static final long serialVersionUID = 1L;
    private final StoreTrouble trouble;

    Mark(StoreTrouble trouble) {
      super(trouble.name(), null, false, false);
      this.trouble = trouble;
    }
  }

  /** Records in a failure that this trouble has caused it, and returns the failure. */
  public <T extends Throwable> T marking(T failure) {
    failure.addSuppressed(new Mark(this));
    return failure;
  }

  /** Returns the trouble with which this very exception is marked. No code of its class runs. */
  public static Optional<StoreTrouble> of(Throwable failure) {
    return Arrays.stream(failure.getSuppressed())
        .filter(Mark.class::isInstance)
        .map(mark -> ((Mark) mark).trouble)
        .findFirst();
  }

  /** Returns the trouble with which an exception or one of its causes is marked. */
  public static Optional<StoreTrouble> behind(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(Outages.MAX_CAUSES)
        .flatMap(link -> of(link).stream())
        .findFirst();
  }

  /**
   * Returns the trouble whose cause a text names. That serves advice, and the reports of releases
   * before 0.8.0, which have only the text.
   */
  public static Optional<StoreTrouble> namedIn(String text) {
    return Arrays.stream(values()).filter(trouble -> text.contains(trouble.cause)).findFirst();
  }

  /**
   * Returns the trouble behind the message of any client of S3. A job may bring such a client
   * itself, as a Flink job does with Flink's file system for S3.
   */
  public static Optional<StoreTrouble> behindS3Message(String message) {
    Matcher answer = S3_ANSWER.matcher(message);
    if (!answer.find()) {
      return Optional.empty();
    }
    String code = BY_S3_CODE.keySet().stream().filter(message::contains).findAny().orElse("");
    return ofAnswer(Integer.parseInt(answer.group(1)), code);
  }

  /** Returns the limit that a message of any client of HDFS reports as exceeded. */
  public static Optional<StoreTrouble> behindHdfsMessage(String message) {
    if (HDFS_QUOTA.matcher(message).find()) {
      return Optional.of(QUOTA);
    }
    return Optional.of(DIRECTORY_FULL)
        .filter(full -> message.contains("The directory item limit of "));
  }

  /** Returns whether this is a limit, which neither a restart nor another agent gets around. */
  public boolean isLimit() {
    return this == QUOTA || this == DIRECTORY_FULL;
  }

  /** Returns the trouble that an HTTP status and an error code of S3 stand for. */
  static Optional<StoreTrouble> ofAnswer(int status, String code) {
    StoreTrouble ofStatus =
        switch (status) {
          case 403 -> ACCESS_DENIED;
          case 429, 503 -> THROTTLED;
          case 500, 502, 504 -> UNAVAILABLE;
          default -> null;
        };
    return Optional.ofNullable(BY_S3_CODE.getOrDefault(code, ofStatus));
  }

  /** Returns the advice for the trouble that a text names, or else the given advice. */
  public static String adviceFor(String text, String otherwise) {
    return namedIn(text).map(StoreTrouble::advice).orElse(otherwise);
  }

  /**
   * Returns whether a store of any kind has refused a request for one file, although it has
   * accepted the credentials. Other files may then still be usable.
   */
  public static boolean isDenial(Throwable failure) {
    Optional<StoreTrouble> named = behind(failure);
    if (named.isPresent()) {
      return named.get().isDenial();
    }
    Throwable reason = failure instanceof BlobRefusedException ? failure.getCause() : failure;
    // A failed Kerberos login is an ordinary IOException with such a cause.
    return reason instanceof AccessDeniedException || reason instanceof AccessControlException;
  }
}

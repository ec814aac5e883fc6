package io.cairn.storage.blob;

import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.Optional;
import org.apache.hadoop.security.AccessControlException;

/**
 * The known causes for which an object store refuses a request, each with its remedy. The message
 * of such a failure begins with its cause. Failures travel between processes as text, so {@link
 * #namedIn} finds the cause again in a text.
 */
public enum StoreTrouble {
  EXPIRED_CREDENTIALS(
      "the store's credentials have expired",
      "renew the credentials; restart the process unless it reads them from a file"),
  UNKNOWN_CREDENTIALS(
      "the store's credentials are revoked or mistyped",
      "check the access key's id and the session token, or issue a new key"),
  WRONG_SECRET(
      "the store's credentials have a wrong secret key",
      "check the secret key, and that no proxy changes the requests"),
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
      "check the policies of the bucket, of the role and of the encryption key");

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

  /** Returns the trouble whose cause a text names. */
  public static Optional<StoreTrouble> namedIn(String text) {
    return Arrays.stream(values()).filter(trouble -> text.contains(trouble.cause)).findFirst();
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
    Optional<StoreTrouble> named = namedIn(String.valueOf(failure.getMessage()));
    if (named.isPresent()) {
      return named.get() == ARCHIVED
          || named.get() == DELETION_DENIED
          || named.get() == ACCESS_DENIED;
    }
    Throwable reason = failure instanceof BlobRefusedException ? failure.getCause() : failure;
    // A failed Kerberos login is an ordinary IOException with such a cause.
    return reason instanceof AccessDeniedException || reason instanceof AccessControlException;
  }
}

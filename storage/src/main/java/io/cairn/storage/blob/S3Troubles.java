package io.cairn.storage.blob;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.apache.hadoop.fs.s3a.CredentialInitializationException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Finds the {@link StoreTrouble} behind a failure of S3's client. This class is thread-safe. */
final class S3Troubles implements ExplainedBlobStore.Troubles {

  private static final int BAD_REQUEST = 400;
  private static final int FORBIDDEN = 403;

  /** A directory that Cairn never creates, so that listing it is cheap. */
  private static final String NO_DIRECTORY = "_none";

  private final BlobStore store;

  /** Creates an instance for the failures of a store. */
  S3Troubles(BlobStore store) {
    this.store = store;
  }

  @Override
  public IOException explained(IOException failure, StoreTrouble denied) {
    if (failure instanceof NoSuchFileException || failure instanceof FileAlreadyExistsException) {
      return failure;
    }
    Optional<StoreTrouble> trouble = of(failure);
    if (isWithoutCode(failure)) {
      trouble = ofListing().or(() -> of(failure));
    }
    if (trouble.isEmpty()) {
      return failure;
    }
    StoreTrouble found = trouble.get() == StoreTrouble.ACCESS_DENIED ? denied : trouble.get();
    String cause = found.cause();
    // Callers give up after a few refusals. They should wait for new credentials instead.
    if (failure instanceof BlobRefusedException refused && trouble.get().isDenial()) {
      return found.marking(new BlobRefusedException(refused, cause));
    }
    String message = cause + ": " + failure.getMessage();
    IOException named =
        failure instanceof AccessDeniedException
            ? new AccessDeniedException(null, null, message)
            : new IOException(message);
    named.initCause(failure);
    return found.marking(named);
  }

  /**
   * Returns whether S3 has refused a request without saying why. Most operations begin with a HEAD
   * request, whose answer has no body and therefore no error code.
   */
  private static boolean isWithoutCode(IOException failure) {
    S3Exception answer = causeOf(failure, S3Exception.class);
    return answer != null
        && (answer.statusCode() == BAD_REQUEST || answer.statusCode() == FORBIDDEN)
        && code(answer).isEmpty();
  }

  /** Makes a request whose answer has a body. It fails too if the credentials are the cause. */
  private Optional<StoreTrouble> ofListing() {
    try {
      var unused = store.list(NO_DIRECTORY);
      return Optional.empty();
    } catch (IOException e) {
      return of(e);
    }
  }

  private static Optional<StoreTrouble> of(IOException failure) {
    S3Exception answer = causeOf(failure, S3Exception.class);
    if (answer == null) {
      // The only other service that the client calls is STS, which issues credentials.
      boolean credentials =
          causeOf(failure, CredentialInitializationException.class) != null
              || causeOf(failure, AwsServiceException.class) != null;
      return credentials
          ? Optional.of(StoreTrouble.NO_CREDENTIALS)
          : Optional.of(Outages.trouble(failure)).filter(any -> Outages.isOutage(failure));
    }
    // A deletion of several objects has the status 200 even if each of them is denied.
    int status = failure instanceof AccessDeniedException ? FORBIDDEN : answer.statusCode();
    return StoreTrouble.ofAnswer(status, code(answer));
  }

  private static String code(S3Exception answer) {
    AwsErrorDetails details = answer.awsErrorDetails();
    return details == null || details.errorCode() == null ? "" : details.errorCode();
  }

  private static <T> @Nullable T causeOf(Throwable failure, Class<T> type) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < Outages.MAX_CAUSES; depth++) {
      if (type.isInstance(cause)) {
        return type.cast(cause);
      }
      cause = cause.getCause();
    }
    return null;
  }
}

package io.cairn.storage.blob;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.s3a.auth.NoAuthWithAWSException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * Takes the credentials for S3 from a file in the format of AWS's shared credentials file, and
 * follows the changes of that file. If the file becomes unusable, for example while it is being
 * written, the last credentials stay in use. This class is thread-safe.
 *
 * <p>The class is public only because Hadoop creates it by name. See {@link S3CredentialSources}.
 */
public final class S3CredentialsFile implements AwsCredentialsProvider, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(S3CredentialsFile.class);
  private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

  private final Path file;
  private final String profile;
  private long nextReadNanos = System.nanoTime();
  private byte @Nullable [] content;
  private @Nullable ProfileCredentialsProvider current;
  private String problem = "";

  /** Creates a provider for the file and the profile that the configuration names. */
  public S3CredentialsFile(Configuration configuration) {
    this.file = Path.of(configuration.getTrimmed(S3CredentialSources.FILE, ""));
    this.profile = configuration.getTrimmed(S3CredentialSources.PROFILE, "default");
  }

  @Override
  public synchronized AwsCredentials resolveCredentials() {
    if (System.nanoTime() - nextReadNanos >= 0) {
      nextReadNanos = System.nanoTime() + READ_INTERVAL.toNanos();
      read();
    }
    if (current == null) {
      throw new NoAuthWithAWSException(problem);
    }
    return current.resolveCredentials();
  }

  /** Compares the content, because a replaced file may have the same or an older time. */
  synchronized void read() {
    try {
      byte[] now = Files.readAllBytes(file);
      if (!Arrays.equals(now, content)) {
        ProfileCredentialsProvider changed = parse(now);
        close();
        current = changed;
        content = now;
      }
      problem = "";
    } catch (IOException e) {
      unusable(file + " cannot be read: " + e);
    } catch (RuntimeException e) {
      // The parser's message is left out, because it may quote a secret.
      unusable(file + " has no usable credentials in its profile [" + profile + "]");
    }
  }

  private ProfileCredentialsProvider parse(byte[] text) {
    ProfileFile profiles =
        ProfileFile.builder()
            .type(ProfileFile.Type.CREDENTIALS)
            .content(new ByteArrayInputStream(text))
            .build();
    ProfileCredentialsProvider provider =
        ProfileCredentialsProvider.builder().profileFile(profiles).profileName(profile).build();
    try {
      var unused = provider.resolveCredentials();
      return provider;
    } catch (RuntimeException e) {
      provider.close();
      throw e;
    }
  }

  private void unusable(String why) {
    if (current != null && !why.equals(problem)) {
      LOG.warn("{}; the previous credentials stay in use", why);
    }
    problem = why;
  }

  @Override
  public synchronized void close() {
    if (current != null) {
      current.close();
    }
  }
}

package io.cairn.storage.blob;

import java.util.HashMap;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where the credentials for S3 come from, unless the user has named the providers. Hadoop's
 * own default knows neither web identity nor a credentials file.
 *
 * <p>If one of these two is set up, it takes the place of the machine's role. Hadoop keeps using
 * the first provider that has answered, so after one failure at the start, a process would
 * otherwise keep the machine's identity for ever. This class names the providers as text, because
 * the S3 connector may not be installed.
 */
final class S3CredentialSources {

  /** Hadoop's property for the credentials file. */
  static final String FILE = "fs.s3a.auth.profile.file";

  /** Hadoop's property for the profile in that file. */
  static final String PROFILE = "fs.s3a.auth.profile.name";

  static final String PROVIDERS = "fs.s3a.aws.credentials.provider";

  private static final String SDK = "software.amazon.awssdk.auth.credentials.";

  /** The providers of keys in properties and environment variables, which always come first. */
  private static final String KEYS =
      "org.apache.hadoop.fs.s3a.TemporaryAWSCredentialsProvider,"
          + "org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider,"
          + SDK
          + "EnvironmentVariableCredentialsProvider,";

  private S3CredentialSources() {}

  /**
   * Returns the defaults of the properties for credentials.
   *
   * @param given the properties that the user has set
   * @param environment the environment variables
   */
  static Map<String, String> defaults(Configuration given, Map<String, String> environment) {
    Map<String, String> defaults = new HashMap<>();
    String file = environment.get("AWS_SHARED_CREDENTIALS_FILE");
    if (isSet(file)) {
      defaults.put(FILE, file);
    }
    String profile = environment.get("AWS_PROFILE");
    if (isSet(profile)) {
      defaults.put(PROFILE, profile);
    }
    // The AWS SDK takes each of these settings from a system property or an environment variable.
    String token =
        System.getProperty(
            "aws.webIdentityTokenFile", environment.get("AWS_WEB_IDENTITY_TOKEN_FILE"));
    String role = System.getProperty("aws.roleArn", environment.get("AWS_ROLE_ARN"));
    if (isSet(token) && isSet(role) && !isSet(given.get(FILE))) {
      defaults.put(PROVIDERS, KEYS + SDK + "WebIdentityTokenFileCredentialsProvider");
    } else if (isSet(file) || isSet(given.get(FILE))) {
      defaults.put(PROVIDERS, KEYS + "io.cairn.storage.blob.S3CredentialsFile");
    }
    return defaults;
  }

  private static boolean isSet(@Nullable String value) {
    return value != null && !value.isBlank();
  }
}

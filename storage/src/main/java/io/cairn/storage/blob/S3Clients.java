package io.cairn.storage.blob;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.s3a.Constants;
import org.apache.hadoop.fs.s3a.DefaultS3ClientFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequest;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Creates S3 clients for Hadoop, which loads this class through the property {@code
 * fs.s3a.s3.client.factory.impl}. This class is thread-safe. It differs from Hadoop's own factory
 * in four ways that no Hadoop property can express:
 *
 * <ul>
 *   <li>The pause between retries has an upper limit, so work resumes soon after even a long
 *       outage. Hadoop doubles the pause without a limit.
 *   <li>Conditional uploads ({@code If-None-Match}) get the same long timeout as other uploads.
 *       Hadoop gives them only the much shorter timeout of an ordinary request.
 *   <li>The way to address a bucket is chosen automatically, unless it is configured. If the DNS
 *       name {@code BUCKET.HOST} exists, requests use it, as AWS and some other providers expect.
 *       Otherwise, they use the path style {@code HOST/BUCKET}.
 *   <li>Throttling and outages are noticed while a request is still {@linkplain RetriedRequests
 *       being retried}.
 * </ul>
 */
final class S3Clients extends DefaultS3ClientFactory {

  /**
   * The pauses between the retries of a request. With Cairn's default settings, the AWS SDK retries
   * eight times, which takes 9 to 18 s. Hadoop then repeats that whole series four times, after
   * pauses of about 0.5, 1, 2 and 4 s. As a result, calls survive an outage of up to one minute,
   * and work resumes at most 6 s after the outage ends. In a longer outage, the call fails and the
   * caller must retry.
   */
  static final BackoffStrategy PAUSES =
      BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(200), Duration.ofSeconds(4));

  private static final String AWS = "amazonaws.";

  private static final String CONDITION = "If-None-Match";

  @Override
  public S3Client createS3Client(URI uri, S3ClientCreationParameters parameters)
      throws IOException {
    return super.createS3Client(uri, addressed(uri, parameters));
  }

  @Override
  public S3AsyncClient createS3AsyncClient(URI uri, S3ClientCreationParameters parameters)
      throws IOException {
    return super.createS3AsyncClient(uri, addressed(uri, parameters));
  }

  private S3ClientCreationParameters addressed(URI bucket, S3ClientCreationParameters parameters) {
    return parameters.withPathStyleAccess(
        isPathStyle(getConf(), parameters.getEndpoint(), bucket.getHost(), S3Clients::isKnown));
  }

  /**
   * Returns whether requests should name the bucket in the path instead of in the host name.
   *
   * @param known tests whether a host name resolves
   */
  static boolean isPathStyle(
      Configuration configuration,
      @Nullable String endpoint,
      @Nullable String bucket,
      Predicate<String> known) {
    String[] sources = configuration.getPropertySources(Constants.PATH_STYLE_ACCESS);
    if (sources != null && !List.of(sources).contains("core-default.xml")) {
      return configuration.getBoolean(Constants.PATH_STYLE_ACCESS, false);
    }
    if (endpoint == null || endpoint.isBlank() || endpoint.contains(AWS)) {
      return false;
    }
    String host = URI.create(endpoint.contains("://") ? endpoint : "http://" + endpoint).getHost();
    // Use the path style for localhost. Many systems resolve any name such as "bucket.localhost",
    // but local S3 servers do not expect such names.
    return host == null || host.equals("localhost") || !known.test(bucket + "." + host);
  }

  private static boolean isKnown(String host) {
    try {
      return InetAddress.getAllByName(host).length > 0;
    } catch (UnknownHostException e) {
      return false;
    }
  }

  @Override
  protected ClientOverrideConfiguration.Builder createClientOverrideConfiguration(
      S3ClientCreationParameters parameters, Configuration configuration) throws IOException {
    int further =
        configuration.getInt(Constants.MAX_ERROR_RETRIES, Constants.DEFAULT_MAX_ERROR_RETRIES);
    long upload =
        configuration.getTimeDuration(
            Constants.PART_UPLOAD_TIMEOUT,
            Constants.DEFAULT_PART_UPLOAD_TIMEOUT.toMillis(),
            TimeUnit.MILLISECONDS);
    return super.createClientOverrideConfiguration(parameters, configuration)
        .addExecutionInterceptor(new UploadTime(Duration.ofMillis(upload)))
        .addExecutionInterceptor(new Answers())
        .retryStrategy(
            AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(1 + Math.max(0, further))
                .backoffStrategy(S3Clients::pauseBefore)
                .throttlingBackoffStrategy(PAUSES)
                // Disable the SDK's circuit breaker. After many failures, it would stop all
                // retries, even for requests that still have attempts left.
                .circuitBreakerEnabled(false)
                .build());
  }

  private static Duration pauseBefore(int attempt) {
    RetriedRequests.retried(attempt);
    return PAUSES.computeDelay(attempt);
  }

  /** Sees the answer to each attempt of a request. */
  private static final class Answers implements ExecutionInterceptor {
    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes unused) {
      RetriedRequests.answered(context.httpResponse().statusCode());
    }
  }

  /** Sets the upload timeout on conditional uploads. */
  record UploadTime(Duration timeout) implements ExecutionInterceptor {
    @Override
    public SdkRequest modifyRequest(Context.ModifyRequest context, ExecutionAttributes unused) {
      if (!timeout.isZero() && context.request() instanceof AwsRequest request) {
        AwsRequestOverrideConfiguration given = request.overrideConfiguration().orElse(null);
        if (given != null
            && given.headers().containsKey(CONDITION)
            && given.apiCallTimeout().isEmpty()) {
          return request.toBuilder()
              .overrideConfiguration(
                  given.toBuilder().apiCallTimeout(timeout).apiCallAttemptTimeout(timeout).build())
              .build();
        }
      }
      return context.request();
    }
  }
}

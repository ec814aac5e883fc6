package io.cairn.process.http;

import java.net.http.HttpClient;

/**
 * Creates the HTTP clients with which a server reaches its own cluster.
 *
 * <p>These clients bypass the outbound proxy that options such as {@code -Dhttps.proxyHost} name.
 * Such a proxy is set for jobs and stores that need the internet, and often refuses internal hosts.
 */
public final class ClusterHttp {
  /**
   * The system property that sends the cluster's requests through that proxy too. The client of the
   * admin API, which cannot depend on this module, obeys the same property.
   */
  public static final String USE_PROXY = "cairn.useJavaProxy";

  private ClusterHttp() {}

  /** Returns a builder for a client that speaks HTTP/1.1. */
  public static HttpClient.Builder newClient() {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    return Boolean.getBoolean(USE_PROXY) ? builder : builder.proxy(HttpClient.Builder.NO_PROXY);
  }
}

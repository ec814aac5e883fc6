package io.cairn.coordinator.http;

import io.cairn.process.security.Authentication;
import io.cairn.process.security.SecretFile;
import io.cairn.process.security.SecuritySettings;
import java.net.http.HttpRequest;
import java.util.Optional;

/**
 * The credentials of the HTTP interface: how it authenticates callers, and how this coordinator
 * authenticates itself to the other coordinators.
 *
 * @param authentication checks the credentials of callers
 * @param own the secret that this coordinator sends to the others; empty if its certificate
 *     identifies it, or if authentication is off
 * @param openMetrics whether the metrics can be read without credentials
 */
public record AdminAccess(
    Authentication authentication, Optional<SecretFile> own, boolean openMetrics) {

  /** Returns settings that require no authentication. */
  public static AdminAccess off() {
    return new AdminAccess(Authentication.off(), Optional.empty(), true);
  }

  /**
   * Returns the settings from the configuration file.
   *
   * @param ownHost the name by which the other coordinators address this one
   */
  public static AdminAccess of(SecuritySettings settings, String ownHost) {
    return new AdminAccess(
        settings.asksPeople()
            ? settings.authentication()
            : Authentication.off(settings.hostNames().and(ownHost)),
        settings.coordinatorSecret(),
        settings.openMetrics());
  }

  /** Adds this coordinator's secret to a request for another coordinator. */
  public HttpRequest signed(HttpRequest request) {
    return own.map(
            secret ->
                HttpRequest.newBuilder(request, (name, value) -> true)
                    .header("Authorization", "Bearer " + secret.reveal())
                    .build())
        .orElse(request);
  }
}

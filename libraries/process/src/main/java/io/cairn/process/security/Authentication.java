package io.cairn.process.security;

import java.net.InetSocketAddress;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the sender of a request. The sender can present a bearer token, the secret that the
 * coordinators share, or a client certificate that TLS has verified. This class is thread-safe.
 */
public final class Authentication {
  /** Advice on how to authenticate, for use in error messages. */
  public static final String HINT =
      "send a token as 'Authorization: Bearer TOKEN' (cairn: --token-file or CAIRN_TOKEN_FILE)";

  private static final String SCHEME = "Bearer ";
  private static final int MAX_HEADER = 2_048;

  private final boolean required;
  private final @Nullable TokenFile tokens;
  private final @Nullable SecretFile coordinators;
  private final CertificateGrants certificates;
  private final HostNames hosts;

  /**
   * The result of authenticating a request.
   *
   * @param principal the authenticated caller, or empty if the request was refused
   * @param refusal the message for a refused caller. It reveals nothing about the valid
   *     credentials.
   */
  public record Verdict(Optional<Principal> principal, String refusal) {
    static Verdict known(Principal principal) {
      return new Verdict(Optional.of(principal), "");
    }

    static Verdict refused(String why) {
      return new Verdict(Optional.empty(), why);
    }
  }

  private Authentication(
      boolean required,
      @Nullable TokenFile tokens,
      @Nullable SecretFile coordinators,
      CertificateGrants certificates,
      HostNames hosts) {
    this.hosts = hosts;
    this.required = required;
    this.tokens = tokens;
    this.coordinators = coordinators;
    this.certificates = certificates;
  }

  /** Returns an instance that accepts every request without credentials. */
  public static Authentication off() {
    return off(HostNames.LOOPBACK);
  }

  /** Works like {@link #off()}, for a server that has further names. */
  public static Authentication off(HostNames hosts) {
    return new Authentication(false, null, null, CertificateGrants.none(), hosts);
  }

  /** Returns an instance that requires one of the given kinds of credentials. */
  public static Authentication by(
      @Nullable TokenFile tokens,
      @Nullable SecretFile coordinators,
      CertificateGrants certificates) {
    return new Authentication(true, tokens, coordinators, certificates, HostNames.LOOPBACK);
  }

  /** Returns why a request with this header {@code Host} is refused; see {@link HostNames}. */
  public Optional<String> refusalOfHost(InetSocketAddress listening, @Nullable String host) {
    return required ? Optional.empty() : hosts.refusal(listening, host);
  }

  /**
   * Authenticates a request. The certificate is considered only if the request has no Authorization
   * header.
   *
   * @param authorization the value of the Authorization header, or null if there is none
   * @param certificate the subject of the client certificate that TLS has verified, or null if
   *     there is none
   */
  public Verdict judge(@Nullable String authorization, @Nullable X500Principal certificate) {
    if (!required) {
      return Verdict.known(Principal.ANYBODY);
    }
    if (authorization != null) {
      return ofHeader(authorization);
    }
    if (certificate != null) {
      return certificates
          .principal(certificate)
          .map(Verdict::known)
          .orElseGet(
              () ->
                  Verdict.refused(
                      "the certificate's subject is not listed in security.certificates; " + HINT));
    }
    return Verdict.refused("authentication is required: " + HINT);
  }

  private Verdict ofHeader(String authorization) {
    if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        || authorization.length() > MAX_HEADER) {
      return Verdict.refused("the header Authorization should be 'Bearer TOKEN'");
    }
    String presented = authorization.substring(SCHEME.length()).strip();
    if (coordinators != null && coordinators.matches(presented)) {
      return Verdict.known(Principal.coordinator("coordinator"));
    }
    TokenFile file = tokens;
    Optional<Principal> found = file == null ? Optional.empty() : file.find(presented);
    return found
        .map(Verdict::known)
        .orElseGet(
            () ->
                Verdict.refused(
                    "this token is not known here; it may have been revoked, or have expired"));
  }
}

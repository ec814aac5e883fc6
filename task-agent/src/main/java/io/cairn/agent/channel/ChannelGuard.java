package io.cairn.agent.channel;

import io.cairn.protocol.channel.Complaints;
import io.cairn.protocol.channel.ProofKeys;
import io.cairn.protocol.channel.SecretProof;
import io.cairn.protocol.channel.TlsEngines;
import io.cairn.protocol.channel.TlsGate;
import io.netty.channel.ChannelHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the Netty handlers that secure a data connection: TLS, and the proof of a shared secret.
 * Both are optional, and run before the {@link Preamble}. This class is thread-safe.
 */
public final class ChannelGuard {
  private final Optional<TlsEngines> tls;
  private final Optional<SecretProof> proof;
  private final Complaints complaints = new Complaints(System::nanoTime);

  /**
   * Creates a guard with the given requirements for peers.
   *
   * @param tls if present, all connections use TLS, and each agent must present its own certificate
   * @param secrets if present, both ends must prove that they know one of these secrets
   */
  public ChannelGuard(Optional<TlsEngines> tls, Optional<ProofKeys> secrets) {
    this.tls = tls;
    this.proof = secrets.map(keys -> new SecretProof(keys, Preamble.PROTOCOL));
  }

  /** Returns a guard that requires neither TLS nor a secret. */
  public static ChannelGuard none() {
    return new ChannelGuard(Optional.empty(), Optional.empty());
  }

  /** Returns the first handlers for an incoming connection. */
  List<ChannelHandler> accepting() {
    return withProof(tls.map(engines -> TlsGate.accepting(engines, complaints)).orElse(List.of()));
  }

  /** Returns the first handlers for an outgoing connection. */
  List<ChannelHandler> connecting() {
    return withProof(
        tls.map(engines -> List.of(TlsGate.connecting(engines, complaints))).orElse(List.of()));
  }

  private List<ChannelHandler> withProof(List<ChannelHandler> before) {
    List<ChannelHandler> all = new ArrayList<>(before);
    proof.ifPresent(secret -> all.add(secret.gate()));
    return all;
  }
}

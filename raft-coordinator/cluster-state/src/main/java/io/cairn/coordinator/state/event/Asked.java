package io.cairn.coordinator.state.event;

/** An event that a user requests. The request may be repeated until it is answered. */
public interface Asked {
  /** Returns the request's id, which is the same for every repetition. */
  String requestId();
}

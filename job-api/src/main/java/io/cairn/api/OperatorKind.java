package io.cairn.api;

/** Tells whether an operator is a source, a sink, or an operator between them. */
@Internal
public enum OperatorKind {
  SOURCE,
  TRANSFORM,
  SINK
}

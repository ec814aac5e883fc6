package io.cairn.api;

/** The place of an operator in a graph. */
@Internal
public enum OperatorKind {
  SOURCE,
  TRANSFORM,
  SINK
}

package io.cairn.agent.task;

/**
 * What it took until all barriers of a checkpoint had come.
 *
 * @param nanos from the first one to the last one
 * @param bytes bytes of the records that were read from other channels meanwhile
 * @param overtaken bytes of the records that barriers have overtaken: part of the snapshot
 */
public record Alignment(long nanos, long bytes, long overtaken) {
  /** There was just one barrier to wait for. */
  public static final Alignment NONE = new Alignment(0, 0, 0);
}

package io.cairn.simulation;

/**
 * What comes to a job, and how long its operators take for it; in microseconds. The sources are
 * faster than that: channels run out of credit, barriers wait behind records, and sources pause
 * until they are woken.
 *
 * @param work for a record; 0: a source reads only once for each checkpoint, and nothing takes time
 * @param burst so many records come at once
 * @param pause between bursts
 * @param slowSinks whether sinks take the time, and not the operators before them
 * @param hot of eight keys, those of the first instance
 */
record Load(long work, int burst, long pause, boolean slowSinks, int hot) {
  private static final int KEYS = 8;
  static final Load CALM = new Load(0, 1, 0, false, 0);

  /**
   * So many records are under way to a sink at most: 8 buffers of 35 in each of three channels, two
   * into the operator before it and one out of that.
   */
  private static final int UNDER_WAY = 1_000;

  /** Threads wake up, and buffers and credits travel. */
  private static final long SLACK = 1_000 * World.MILLI;

  static Load draw(World world, Often often) {
    if (often != Often.BACKPRESSURE && world.chance(0.8)) {
      return CALM;
    }
    long work = world.delay(3 * World.MILLI, 12 * World.MILLI);
    int burst = 1 + (int) world.delay(0, 400);
    return new Load(
        work,
        burst,
        world.chance(0.7) ? burst * work / 4 : world.delay(0, 1_500 * World.MILLI),
        world.chance(0.3),
        world.chance(0.5) ? KEYS / 2 : 7);
  }

  boolean isBusy() {
    return work > 0;
  }

  /** Of a record for an instance of the operator that is slow, or not. */
  long work(long record, int instance, int instances, boolean sink) {
    boolean first = record % KEYS < hot;
    return sink == slowSinks && (instances == 1 || first == (instance == 0)) ? work : 0;
  }

  /** Within that time something comes out of each operator. */
  long outputWithin() {
    return SLACK + pause + UNDER_WAY * work;
  }
}

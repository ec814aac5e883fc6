package io.cairn.api;

/**
 * The former name of {@link InputSplit}.
 *
 * @deprecated use {@link InputSplit}
 */
@Deprecated(since = "0.4.0")
public interface InputPart extends InputSplit {
  /** The former name of {@link InputSplit#untimed}. */
  static InputPart untimed() {
    return of(InputSplit.untimed());
  }

  /** Wraps a split so that it implements this deprecated interface. */
  @Internal
  static InputPart of(InputSplit split) {
    return new InputPart() {
      @Override
      public void begin() {
        split.begin();
      }

      @Override
      public void idle() {
        split.idle();
      }

      @Override
      public void idle(long proofAgeNanos) {
        split.idle(proofAgeNanos);
      }

      @Override
      public void reached(long millis) {
        split.reached(millis);
      }

      @Override
      public void end() {
        split.end();
      }

      @Override
      public void pause(boolean holds) {
        split.pause(holds);
      }
    };
  }
}

package io.cairn.examples.orders;

import io.cairn.api.Operator;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Prefixes each line with a unique number. The numbers come from blocks. A <em>block</em> is a
 * counter with a unique name, and a number consists of that name and the counter's value. Each
 * block belongs to one task, and may move to another task when the parallelism changes.
 *
 * <p>This is the pattern for any resource that is divided among tasks, such as the partitions of a
 * service. Each task lists what it owns in operator state. Cairn stores that list in each
 * checkpoint, and redistributes its elements when the job is rescaled.
 */
final class ReceiptNumbers implements Operator<String, String> {

  /**
   * A block of numbers, of which {@code next} is the first unused one.
   *
   * @param name a unique name. It consists of the job's attempt number, which grows with each
   *     restart, and the index of the task that created the block.
   */
  record Block(String name, long next) {}

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private OperatorState<Block> owned;

  private List<Block> blocks = new ArrayList<>();

  @Override
  public void open(TaskContext context) {
    owned = context.operatorState("blocks", Block.class, OperatorState.Redistribution.SPLIT);
    blocks = new ArrayList<>(owned.get());
    if (blocks.isEmpty()) { // at the first start, or after the parallelism has grown
      blocks.add(new Block(context.attempt() + "." + context.instance(), 1));
    }
  }

  @Override
  public void process(String line, Output<String> out) throws Exception {
    Block block = blocks.get(0);
    out.emit(block.name() + "-" + block.next() + " " + line);
    blocks.set(0, new Block(block.name(), block.next() + 1));
  }

  /** Updates the operator state, which the checkpoint stores right after this call. */
  @Override
  public byte[] snapshot() {
    owned.set(blocks);
    return new byte[0];
  }
}

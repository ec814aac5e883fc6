package io.cairn.storage.state.rescale;

import io.cairn.api.KeyGroupRange;
import java.nio.file.Path;

/**
 * The restored state of one task from before a rescale. A new task takes its share of the state
 * from this old task.
 *
 * @param directory the directory with the restored files. It must be on the same file system as the
 *     new task's directory. If the new task needs none of the old task's key groups, the directory
 *     only has to contain the operator state file {@code task-state}. The rescale changes and moves
 *     the files, so the directory cannot be used again.
 * @param range the key groups that the old task owned
 */
public record StatePart(Path directory, KeyGroupRange range) {}

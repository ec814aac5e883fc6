package io.cairn.storage.blob;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.hdfs.protocol.DatanodeID;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;
import org.apache.hadoop.ipc.RemoteException;

/**
 * Chooses and follows the pipelines of one file. It keeps bad DataNodes out of them, counts the
 * replicas, and notes what {@link HdfsWatch} should look into. The writer, Hadoop's threads and the
 * watch share an instance, and none of them blocks while it holds the lock.
 */
final class HdfsWrite implements PipelineListener {
  /**
   * The tries cover a heartbeat to a NameNode that has just become active, and two tests of
   * DataNodes.
   */
  private static final int SECOND_REPLICA_TRIES = 16;

  private static final long TRY_PAUSE_MILLIS = 500;

  /** A file whose writer has waited this long in all has its DataNodes tested. */
  private static final long SLOW_MILLIS = 1_000;

  private final BadDataNodes bad;
  private final Replication replication;
  private final int wanted;
  private final int dataUnits;
  private final Runnable dropBadNode;

  /** These were blamed for a pipeline that also had a bad DataNode. */
  private final Set<DatanodeInfo> acquitted = new HashSet<>();

  private List<DatanodeInfo> pipeline = List.of();
  private List<DatanodeInfo> broken = List.of();
  private long blockId;

  /** The replicas of the present block, or 0 if there is no such block. */
  private int replicas;

  private boolean hadSingleBlock;
  private boolean hadShortPipeline;

  /** Whether the present block was given to bad DataNodes, for lack of others. */
  private boolean lastResort;

  private boolean checksAtSyncs;
  private boolean avoidable;
  private boolean singleIsWanted;
  private long waitedMillis;
  private volatile boolean waiting;

  /** For how long the writer has been inside its present call. */
  private final AtomicLong callMillis = new AtomicLong();

  /**
   * Creates the state of a file without blocks.
   *
   * @param wanted the replication that the client asks for
   * @param dataUnits how many DataNodes it takes to read a block, which is 1 without erasure coding
   * @param dropBadNode rebuilds the present pipeline without a bad DataNode
   */
  HdfsWrite(
      BadDataNodes bad, Replication replication, int wanted, int dataUnits, Runnable dropBadNode) {
    this.bad = bad;
    this.replication = replication;
    this.wanted = wanted;
    this.dataUnits = dataUnits;
    this.dropBadNode = dropBadNode;
  }

  @Override
  public LocatedBlock nextBlock(NextBlock nameNode, List<DatanodeInfo> blamed) throws IOException {
    LocatedBlock block = allocate(nameNode, blamed, List.of());
    boolean acceptsOne =
        dataUnits == 1 && (wanted == 1 || (isSingle(block) && nameNode.defaultReplication() == 1));
    int tries = replication.isDegraded() ? 1 : SECOND_REPLICA_TRIES;
    for (int done = 0; done < tries && isSingle(block) && !acceptsOne; done++) {
      nameNode.abandon(block);
      if (done == 1) {
        bad.needed();
      }
      DataNodeProbes.pause(done == 0 ? 0 : TRY_PAUSE_MILLIS);
      // The NameNode passes over a DataNode that is busier than the others, unless it is favored.
      block = allocate(nameNode, blamed, replication.known());
    }
    begin(block, acceptsOne, !unproven(blamed).isEmpty());
    return block;
  }

  private static boolean isSingle(LocatedBlock block) {
    return block.getLocations().length == 1;
  }

  private LocatedBlock allocate(
      NextBlock nameNode, List<DatanodeInfo> blamed, List<DatanodeInfo> favored)
      throws IOException {
    Set<DatanodeInfo> excluded = new HashSet<>(bad.all());
    excluded.addAll(unproven(blamed));
    try {
      return nameNode.allocate(
          excluded, favored.stream().filter(one -> !excluded.contains(one)).toList());
    } catch (RemoteException e) {
      if (blamed.containsAll(excluded)
          || !String.valueOf(e.getMessage()).contains("could only be written to")) {
        throw e;
      }
      return nameNode.allocate(blamed, List.of()); // A bad DataNode is better than none.
    }
  }

  /** Returns the DataNodes against which there is only the client's word. */
  private synchronized List<DatanodeInfo> unproven(List<DatanodeInfo> blamed) {
    if (replicas == 0 && pipeline.stream().anyMatch(bad::contains)) {
      acquitted.addAll(pipeline);
    }
    return blamed.stream().filter(one -> !acquitted.contains(one) && !bad.contains(one)).toList();
  }

  private synchronized void begin(LocatedBlock block, boolean acceptsOne, boolean sparesOthers) {
    hadSingleBlock |= replicas == 1;
    hadShortPipeline |= isShort();
    singleIsWanted |= acceptsOne;
    blockId = block.getBlock().getBlockId();
    pipeline = List.of(block.getLocations());
    lastResort = pipeline.stream().allMatch(bad::contains);
    replicas = pipeline.size() - dataUnits + 1;
    avoidable |= replicas == 1 && sparesOthers;
    replication.offered(pipeline);
  }

  @Override
  public synchronized void abandoned() {
    broken = pipeline;
    replicas = 0;
  }

  @Override
  public synchronized void rebuilt(long block, List<DatanodeID> nodes) {
    if (block == blockId) {
      broken = pipeline;
      // With erasure coding, a placeholder stands for each DataNode that has failed.
      pipeline =
          nodes.stream()
              .filter(one -> one.getXferPort() != 0)
              .map(one -> new DatanodeInfo.DatanodeInfoBuilder().setNodeID(one).build())
              .toList();
      replicas = pipeline.size() - dataUnits + 1;
      avoidable |= replicas == 1 && pipeline.size() < broken.size();
    }
  }

  @Override
  public synchronized void closing() throws IOException {
    if (!checksAtSyncs) {
      checkReplicas();
    }
  }

  /**
   * Says that the file is an {@link OpenFile}. Nothing may keep it from being closed, because only
   * then does it get new replicas.
   */
  synchronized void checksAtSyncs() {
    checksAtSyncs = true;
  }

  /** Judges the replicas of a sync. Many quick syncs do not add up to a slow write. */
  synchronized void afterSync() throws IOException {
    waitedMillis = 0;
    checkReplicas();
  }

  private void checkReplicas() throws IOException {
    if (replicas != 1 && !hadSingleBlock) {
      if (replicas > 1) {
        replication.replicated();
      }
    } else if (!singleIsWanted) {
      replication.single(avoidable);
    }
  }

  /** Returns whether a block of the file is on fewer DataNodes than the client has asked for. */
  synchronized boolean lacksReplicas() {
    return (hadShortPipeline || isShort()) && !singleIsWanted;
  }

  private boolean isShort() {
    return dataUnits == 1 && replicas > 0 && replicas < wanted;
  }

  /** Notes whether the writer is inside a call of Hadoop's stream. */
  void waits(boolean inside) {
    waiting = inside;
    callMillis.set(0);
  }

  /**
   * The DataNodes that should be tested.
   *
   * @param stalled whether their pipeline has stood still or broken, instead of being only busy
   */
  record Suspects(List<DatanodeInfo> nodes, boolean stalled) {
    static final Suspects NONE = new Suspects(List.of(), false);
  }

  /** Lets some time pass, and returns the DataNodes that should be tested, if any. */
  synchronized Suspects suspects(long passedMillis) {
    boolean stalled =
        callMillis.addAndGet(waiting ? passedMillis : 0) > SLOW_MILLIS / 2 || !broken.isEmpty();
    waitedMillis += waiting ? passedMillis : 0;
    List<DatanodeInfo> suspects = broken;
    broken = List.of();
    if (waitedMillis >= SLOW_MILLIS) {
      waitedMillis = 0;
      suspects = suspects.isEmpty() ? pipeline : suspects;
      if (dataUnits == 1 && pipeline.stream().anyMatch(bad::contains) && !lastResort) {
        dropBadNode.run();
      }
    }
    return suspects.stream().anyMatch(bad::contains)
        ? Suspects.NONE
        : new Suspects(suspects, stalled);
  }
}

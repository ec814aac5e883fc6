package io.cairn.storage.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.crypto.CryptoOutputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.hdfs.DFSOutputStream;
import org.apache.hadoop.hdfs.protocol.DatanodeID;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;

/**
 * Takes part in the calls with which Hadoop's client writes one file. A <em>pipeline</em> is the
 * chain of DataNodes that receive a block. The client's own threads call these methods.
 */
interface PipelineListener {
  /** The calls to the NameNode about the next block of a file. */
  interface NextBlock {
    LocatedBlock allocate(Collection<DatanodeInfo> excluded, Collection<DatanodeInfo> favored)
        throws IOException;

    void abandon(LocatedBlock block) throws IOException;

    /** Returns the replication that the NameNode's own configuration asks for. */
    int defaultReplication() throws IOException;
  }

  /**
   * Returns the next block with its pipeline.
   *
   * @param blamed the DataNodes that the client blames for earlier failures of this file
   */
  LocatedBlock nextBlock(NextBlock nameNode, List<DatanodeInfo> blamed) throws IOException;

  /** Says that the pipeline of the last block could not be set up. */
  default void abandoned() {}

  /** Says that the pipeline of a block, which may be of another file, has been rebuilt. */
  default void rebuilt(long blockId, List<DatanodeID> nodes) {}

  /** Says that the DataNodes have synced what was written. */
  default void synced() {}

  /** Is called before the NameNode closes the file, and may prevent that. */
  default void closing() throws IOException {}

  /** Returns the stream of HDFS inside a stream, or nothing for another file system. */
  static Optional<DFSOutputStream> streamIn(FSDataOutputStream out) {
    OutputStream inner = out.getWrappedStream();
    if (inner instanceof CryptoOutputStream encrypting) {
      inner = encrypting.getWrappedStream();
    }
    return inner instanceof DFSOutputStream stream ? Optional.of(stream) : Optional.empty();
  }
}

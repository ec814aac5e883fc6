package io.cairn.formats.parquet;

import com.github.luben.zstd.Zstd;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.lz4.Lz4Decompressor;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.brotli.dec.BrotliInputStream;
import org.xerial.snappy.Snappy;

/**
 * Compresses and decompresses Parquet pages with libraries that need neither Hadoop's configuration
 * nor its native code. The Parquet library's own codecs are not used, because setting them up takes
 * longer than reading a small file. This class is thread-safe.
 */
final class ParquetCodecs implements CompressionCodecFactory {

  /** Decompresses a page whose uncompressed length is known. */
  private interface Decompression {
    byte[] of(byte[] compressed, int length) throws IOException;
  }

  private static final Map<CompressionCodecName, Decompression> KNOWN =
      new EnumMap<>(
          Map.of(
              CompressionCodecName.UNCOMPRESSED, (compressed, length) -> compressed,
              CompressionCodecName.SNAPPY, (compressed, length) -> Snappy.uncompress(compressed),
              CompressionCodecName.ZSTD, Zstd::decompress,
              CompressionCodecName.GZIP, ParquetCodecs::gzip,
              CompressionCodecName.BROTLI, ParquetCodecs::brotli,
              CompressionCodecName.LZ4_RAW, ParquetCodecs::lz4,
              CompressionCodecName.LZ4, ParquetCodecs::hadoopLz4));

  static boolean isKnown(CompressionCodecName codec) {
    return KNOWN.containsKey(codec);
  }

  private static byte[] gzip(byte[] compressed, int length) throws IOException {
    return whole(new GZIPInputStream(new ByteArrayInputStream(compressed)), length);
  }

  private static byte[] brotli(byte[] compressed, int length) throws IOException {
    return whole(new BrotliInputStream(new ByteArrayInputStream(compressed)), length);
  }

  private static byte[] whole(InputStream in, int length) throws IOException {
    try (in) {
      byte[] page = in.readNBytes(length);
      if (page.length < length) {
        throw new EOFException("a page has " + page.length + " bytes instead of " + length);
      }
      return page;
    }
  }

  private static byte[] lz4(byte[] compressed, int length) {
    byte[] page = new byte[length];
    new Lz4Decompressor().decompress(compressed, 0, compressed.length, page, 0, length);
    return page;
  }

  /**
   * Decompresses a page of the codec {@code LZ4}. Hadoop writes chunks, each preceded by its
   * uncompressed and its compressed length. Other writers use raw LZ4 under the same codec name, so
   * this method falls back to that.
   */
  private static byte[] hadoopLz4(byte[] compressed, int length) {
    byte[] page = new byte[length];
    ByteBuffer in = ByteBuffer.wrap(compressed);
    int written = 0;
    try {
      while (in.remaining() >= 2 * Integer.BYTES) {
        int uncompressedLength = in.getInt();
        int compressedLength = in.getInt();
        if (compressedLength <= 0
            || compressedLength > in.remaining()
            || uncompressedLength > length - written) {
          return lz4(compressed, length);
        }
        written +=
            new Lz4Decompressor()
                .decompress(
                    compressed, in.position(), compressedLength, page, written, length - written);
        in.position(in.position() + compressedLength);
      }
    } catch (MalformedInputException e) {
      return lz4(compressed, length);
    }
    return written == length ? page : lz4(compressed, length);
  }

  @Override
  public BytesInputDecompressor getDecompressor(CompressionCodecName codec) {
    Decompression decompression = KNOWN.get(codec);
    if (decompression == null) {
      throw new IllegalArgumentException("it is compressed with " + codec);
    }
    return new BytesInputDecompressor() {
      @Override
      public BytesInput decompress(BytesInput compressed, int length) throws IOException {
        return BytesInput.from(decompressed(compressed.toInputStream().readAllBytes(), length));
      }

      @Override
      public void decompress(
          ByteBuffer compressed, int compressedLength, ByteBuffer page, int length)
          throws IOException {
        byte[] bytes = new byte[compressedLength];
        compressed.get(bytes);
        page.put(decompressed(bytes, length));
      }

      /**
       * Decompresses a page. Some writers store no bytes at all for a page that holds only nulls.
       */
      private byte[] decompressed(byte[] compressed, int length) throws IOException {
        return length == 0 ? new byte[0] : decompression.of(compressed, length);
      }

      @Override
      public void release() {}
    };
  }

  /** Returns the Snappy compressor, because Cairn writes no other codec. */
  @Override
  public BytesInputCompressor getCompressor(CompressionCodecName codec) {
    return new BytesInputCompressor() {
      @Override
      public BytesInput compress(BytesInput page) throws IOException {
        return BytesInput.from(Snappy.compress(page.toInputStream().readAllBytes()));
      }

      @Override
      public CompressionCodecName getCodecName() {
        return CompressionCodecName.SNAPPY;
      }

      @Override
      public void release() {}
    };
  }

  @Override
  public void release() {}
}

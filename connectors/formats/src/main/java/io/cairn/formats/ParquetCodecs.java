package io.cairn.formats;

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
 * nor its native code. Setting up the Parquet library's own codecs takes longer than reading a
 * small file. This class is thread-safe.
 */
final class ParquetCodecs implements CompressionCodecFactory {

  /** Decompresses a page whose uncompressed length is known. */
  private interface Unpacking {
    byte[] of(byte[] packed, int length) throws IOException;
  }

  private static final Map<CompressionCodecName, Unpacking> KNOWN =
      new EnumMap<>(
          Map.of(
              CompressionCodecName.UNCOMPRESSED, (packed, length) -> packed,
              CompressionCodecName.SNAPPY, (packed, length) -> Snappy.uncompress(packed),
              CompressionCodecName.ZSTD, Zstd::decompress,
              CompressionCodecName.GZIP, ParquetCodecs::gzip,
              CompressionCodecName.BROTLI, ParquetCodecs::brotli,
              CompressionCodecName.LZ4_RAW, ParquetCodecs::lz4,
              CompressionCodecName.LZ4, ParquetCodecs::hadoopLz4));

  static boolean isKnown(CompressionCodecName codec) {
    return KNOWN.containsKey(codec);
  }

  private static byte[] gzip(byte[] packed, int length) throws IOException {
    return whole(new GZIPInputStream(new ByteArrayInputStream(packed)), length);
  }

  private static byte[] brotli(byte[] packed, int length) throws IOException {
    return whole(new BrotliInputStream(new ByteArrayInputStream(packed)), length);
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

  private static byte[] lz4(byte[] packed, int length) {
    byte[] page = new byte[length];
    new Lz4Decompressor().decompress(packed, 0, packed.length, page, 0, length);
    return page;
  }

  /**
   * Decompresses a page of the codec {@code LZ4}. Hadoop writes chunks, each preceded by its
   * uncompressed and its compressed length. Other writers use raw LZ4 under the same codec name, so
   * this method falls back to that.
   */
  private static byte[] hadoopLz4(byte[] packed, int length) {
    byte[] page = new byte[length];
    ByteBuffer in = ByteBuffer.wrap(packed);
    int written = 0;
    try {
      while (in.remaining() >= 2 * Integer.BYTES) {
        int unpackedLength = in.getInt();
        int packedLength = in.getInt();
        if (packedLength <= 0
            || packedLength > in.remaining()
            || unpackedLength > length - written) {
          return lz4(packed, length);
        }
        written +=
            new Lz4Decompressor()
                .decompress(packed, in.position(), packedLength, page, written, length - written);
        in.position(in.position() + packedLength);
      }
    } catch (MalformedInputException e) {
      return lz4(packed, length);
    }
    return written == length ? page : lz4(packed, length);
  }

  @Override
  public BytesInputDecompressor getDecompressor(CompressionCodecName codec) {
    Unpacking unpacking = KNOWN.get(codec);
    if (unpacking == null) {
      throw new IllegalArgumentException("it is packed with " + codec);
    }
    return new BytesInputDecompressor() {
      @Override
      public BytesInput decompress(BytesInput packed, int length) throws IOException {
        return BytesInput.from(unpacked(packed.toInputStream().readAllBytes(), length));
      }

      @Override
      public void decompress(ByteBuffer packed, int packedLength, ByteBuffer page, int length)
          throws IOException {
        byte[] bytes = new byte[packedLength];
        packed.get(bytes);
        page.put(unpacked(bytes, length));
      }

      /**
       * Decompresses a page. Some writers store no bytes at all for a page that holds only nulls.
       */
      private byte[] unpacked(byte[] packed, int length) throws IOException {
        return length == 0 ? new byte[0] : unpacking.of(packed, length);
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

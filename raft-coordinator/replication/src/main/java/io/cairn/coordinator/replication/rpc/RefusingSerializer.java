package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.exception.SerializationException;
import com.alipay.remoting.serialization.Serializer;

/**
 * A serializer that rejects everything. It replaces Hessian in jraft's network library Bolt,
 * because Hessian would let a peer instantiate arbitrary classes.
 */
final class RefusingSerializer implements Serializer {
  /** Hessian's index in Bolt's table of serializers. */
  static final byte HESSIAN = 1;

  @Override
  public byte[] serialize(Object object) throws CodecException {
    throw new SerializationException(
        "only protobuf is spoken here, not " + object.getClass().getName());
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // Bolt's interface requires this signature.
  public <T> T deserialize(byte[] data, String className) throws CodecException {
    throw new DeserializationException("only protobuf is spoken here, not " + className);
  }
}

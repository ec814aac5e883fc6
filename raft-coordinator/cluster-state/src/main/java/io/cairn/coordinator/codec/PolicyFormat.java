package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Pools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The format of a checkpoint policy. It is a message with one field per setting, numbered by {@link
 * Setting#field}.
 */
final class PolicyFormat implements ValueFormat {
  /** The field of the pool's name. No setting may have this number. */
  static final int POOL_FIELD = 25;

  private static final int EXPECTED_BYTES = 64;

  @Override
  public void write(WireBuffer out, int field, Object value, boolean always) {
    WireBuffer policy = new WireBuffer(EXPECTED_BYTES);
    for (Setting setting : Setting.values()) {
      long number = ((JobSettings) value).get(setting);
      if (setting.field() > 0 && number != setting.usual()) {
        policy.tag(setting.field(), WireFormat.WIRETYPE_VARINT);
        policy.varint(number);
      }
    }
    String pool = Pools.stored(((JobSettings) value).pool());
    if (!pool.isEmpty()) {
      policy.field(POOL_FIELD, pool.getBytes(StandardCharsets.UTF_8));
    }
    out.field(field, policy.toArray());
  }

  @Override
  public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
    ValueFormat.expect(WireFormat.WIRETYPE_LENGTH_DELIMITED, tag);
    int outer = in.pushLimit(in.readRawVarint32());
    Map<Setting, Long> values = new EnumMap<>(Setting.class);
    String pool = "";
    for (int next = in.readTag(); next != 0; next = in.readTag()) {
      Setting setting = of(WireFormat.getTagFieldNumber(next));
      if (WireFormat.getTagFieldNumber(next) == POOL_FIELD) {
        ValueFormat.expect(WireFormat.WIRETYPE_LENGTH_DELIMITED, next);
        pool = in.readStringRequireUtf8();
      } else if (setting == null) {
        in.skipField(next);
      } else {
        ValueFormat.expect(WireFormat.WIRETYPE_VARINT, next);
        values.put(setting, in.readRawVarint64());
      }
    }
    in.popLimit(outer);
    return JobSettings.of(values).withPool(Pools.checked(pool));
  }

  private static @Nullable Setting of(int field) {
    for (Setting setting : Setting.values()) {
      if (setting.field() == field) {
        return setting;
      }
    }
    return null;
  }

  @Override
  public Object finish(@Nullable Object read) {
    return read == null ? JobSettings.of(Map.of()) : read;
  }
}

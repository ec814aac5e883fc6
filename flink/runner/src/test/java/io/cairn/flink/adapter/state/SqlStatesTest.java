package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.api.common.typeutils.base.array.IntPrimitiveArraySerializer;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RawValueData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.table.runtime.typeutils.SortedMapSerializer;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.RawType;
import org.apache.flink.table.types.logical.RowType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which states of an operator of SQL hold objects in a job that names the heap backend. */
final class SqlStatesTest {
  private final Stores stores = new Stores(Stores.Snapshots.USUAL);
  private final RowDataSerializer rows = new RowDataSerializer(new IntType());
  private final RowData row = GenericRowData.of(1);
  private Stores.Backend<String> backend;
  private boolean expires;

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  private void open(boolean isSql, boolean hasTtl) throws IOException {
    stores.isSql = isSql;
    expires = hasTtl;
    backend = stores.task(0, 1);
    backend.setCurrentKey("key");
  }

  private <S extends State> S state(StateDescriptor<S, ?> descriptor) throws Exception {
    if (expires) {
      descriptor.enableTimeToLive(StateTtlConfig.newBuilder(Duration.ofHours(1)).build());
    }
    return backend.getPartitionedState(
        VoidNamespace.INSTANCE, VoidNamespaceSerializer.INSTANCE, descriptor);
  }

  private <T> boolean valueKeeps(String name, TypeSerializer<T> type, T object) throws Exception {
    var value = state(new ValueStateDescriptor<>(name, type));
    value.update(object);
    return value.value() == object;
  }

  private boolean listKeepsARow(String name) throws Exception {
    var list = state(new ListStateDescriptor<>(name, rows));
    list.add(row);
    return list.get().iterator().next() == row;
  }

  private boolean mapKeepsARow(String name) throws Exception {
    var map = state(new MapStateDescriptor<>(name, StringSerializer.INSTANCE, rows));
    map.put("entry", row);
    return map.get("entry") == row;
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void rowsAreCopiesOnlyInAnOperatorOfSql(boolean isSql, boolean hasTtl) throws Exception {
    open(isSql, hasTtl);
    assertEquals(!isSql, valueKeeps("value", rows, row));
    assertEquals(!isSql, listKeepsARow("list"));
    assertEquals(!isSql, mapKeepsARow("map"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void viewsAndValuesThatCanGrowHoldObjects(boolean hasTtl) throws Exception {
    open(true, hasTtl);
    assertTrue(listKeepsARow("agg0$list"));
    assertTrue(mapKeepsARow("agg12$map"));
    assertTrue(valueKeeps("list", new ListSerializer<>(rows), new ArrayList<>(List.of(row))));
    var sorted =
        new SortedMapSerializer<>(String.CASE_INSENSITIVE_ORDER, StringSerializer.INSTANCE, rows);
    assertTrue(valueKeeps("sorted", sorted, new TreeMap<>()));

    var raw = new RawType<>(int[].class, IntPrimitiveArraySerializer.INSTANCE);
    Object[] ofUser = {RawValueData.fromObject(new int[1])};
    RowData withRow = GenericRowData.of(GenericRowData.of(ofUser));
    assertTrue(valueKeeps("row", new RowDataSerializer(RowType.of(raw)), withRow));
    RowData withArray = GenericRowData.of(new GenericArrayData(ofUser));
    assertTrue(valueKeeps("array", new RowDataSerializer(new ArrayType(raw)), withArray));
  }
}

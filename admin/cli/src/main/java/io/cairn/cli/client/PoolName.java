package io.cairn.cli.client;

import io.cairn.coordinator.state.value.Pools;
import picocli.CommandLine;

/** Checks the name of a pool on the command line. */
public final class PoolName implements CommandLine.ITypeConverter<String> {
  @Override
  public String convert(String typed) {
    try {
      return Pools.checked(typed);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}

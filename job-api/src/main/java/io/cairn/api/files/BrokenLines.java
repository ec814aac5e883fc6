package io.cairn.api.files;

import io.cairn.api.Internal;

/**
 * No job uses this type. The Kafka source of release 0.7.0, which is in jobs' jars, links to it.
 */
@Internal
public enum BrokenLines {
  FAIL,
  SKIP
}

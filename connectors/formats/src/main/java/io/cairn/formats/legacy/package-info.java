/**
 * Writes Avro and Parquet files with the schemas of release 0.2.0, for jobs that were started on
 * that release. Begin reading at {@code LegacyColumns}. The ordinary readers can read these files.
 */
@Internal
@NullMarked
package io.cairn.formats.legacy;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;

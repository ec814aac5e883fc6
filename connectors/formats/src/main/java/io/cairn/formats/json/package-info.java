/**
 * Parses and writes JSON with Jackson's streaming API: for JSON Lines files, for messages, and for
 * CSV cells that hold nested values.
 *
 * <p>Begin reading at {@code JsonInput} and {@code JsonOutput}. {@code cairn-connect} calls {@code
 * JsonComponents} and {@code JsonTree} from a job's jar, so their public methods must stay in later
 * releases.
 */
@Internal
@NullMarked
package io.cairn.formats.json;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;

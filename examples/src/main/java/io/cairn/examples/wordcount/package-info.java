/** The smallest useful job. It uses only {@link io.cairn.api} and {@link io.cairn.api.files}. */
@NullMarked
package io.cairn.examples.wordcount;

import org.jspecify.annotations.NullMarked;

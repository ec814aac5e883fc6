/**
 * A ledger whose books balance through any failure. Begin reading at {@link
 * io.cairn.examples.ledger.Ledger}.
 */
@NullMarked
package io.cairn.examples.ledger;

import org.jspecify.annotations.NullMarked;

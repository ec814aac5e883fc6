/**
 * A job with two inputs and operator state. It matches orders and payments by key, and gives each
 * match a receipt number that is unique at any parallelism. Begin reading at {@link
 * io.cairn.examples.orders.OrderReceipts}.
 */
@NullMarked
package io.cairn.examples.orders;

import org.jspecify.annotations.NullMarked;

/**
 * The queries of Nexmark, a public benchmark for stream processing. It models an auction house with
 * people, auctions and bids. Begin reading at {@link io.cairn.examples.nexmark.Queries}.
 */
@NullMarked
package io.cairn.examples.nexmark;

import org.jspecify.annotations.NullMarked;

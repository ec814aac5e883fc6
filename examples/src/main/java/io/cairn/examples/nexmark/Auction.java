package io.cairn.examples.nexmark;

/** An auction of an item. Prices are in cents, and times are in milliseconds since 1970. */
public record Auction(
    long id,
    String item,
    String description,
    long initialBid,
    long reserve,
    long at,
    long expires,
    long seller,
    long category) {}

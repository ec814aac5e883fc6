package io.cairn.encoding.typed;

/** A record cannot be written because a component is null. The message quotes no values. */
public final class NullComponentException extends NullPointerException {
  private static final long serialVersionUID = 1L;

  NullComponentException(String component, Class<?> record) {
    super(
        "component %s is null in a record of type %s; make it an Optional"
            .formatted(component, record.getSimpleName()));
  }
}

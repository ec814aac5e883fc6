package io.cairn.admin;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.math.BigDecimal;

/**
 * Keeps all digits of the numbers in an answer, such as those of an amount in a tapped record. A
 * number that a double prints in the same way stays a double.
 */
final class ExactNumbers extends JsonNodeFactory {
  private static final long serialVersionUID = 1L;

  private ExactNumbers() {}

  /** Returns a mapper whose trees have exact numbers. */
  static ObjectMapper mapper() {
    return new ObjectMapper()
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false)
        .setNodeFactory(new ExactNumbers());
  }

  @Override
  public ValueNode numberNode(BigDecimal number) {
    double rounded = number.doubleValue();
    boolean same =
        Double.isFinite(rounded)
            && BigDecimal.valueOf(rounded).toString().equals(number.toString());
    return same ? numberNode(rounded) : super.numberNode(number);
  }
}

package io.cairn.servers;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/**
 * A servlet filter that makes conditional writes atomic in the S3 test server. Real S3 lets only
 * one of several concurrent conditional writes succeed. The test server checks the condition and
 * writes in separate steps, so this filter runs such requests one at a time.
 */
public final class AtomicWrites implements Filter {
  private final Object one = new Object();

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (request instanceof HttpServletRequest http && http.getHeader("If-None-Match") != null) {
      synchronized (one) {
        chain.doFilter(request, response);
      }
    } else {
      chain.doFilter(request, response);
    }
  }
}

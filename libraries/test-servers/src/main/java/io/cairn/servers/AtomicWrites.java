package io.cairn.servers;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/**
 * A servlet filter that makes conditional writes atomic in the S3 test server. A conditional write
 * creates an object only if its name is free. In real S3, only one of several concurrent
 * conditional writes to the same name succeeds. The test server first checks the name and then
 * writes in a separate step, so several could succeed. This filter therefore runs such requests one
 * at a time.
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

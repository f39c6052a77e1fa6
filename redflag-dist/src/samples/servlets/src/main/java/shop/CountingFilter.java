package shop;

import jakarta.servlet.*;
import java.io.IOException;

/** Planted: a counter without a lock. */
public class CountingFilter implements Filter {
  private int requests;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    requests++;
    chain.doFilter(request, response);
  }
}

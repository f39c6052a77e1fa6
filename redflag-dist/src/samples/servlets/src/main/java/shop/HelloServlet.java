package shop;

import jakarta.servlet.http.*;
import java.io.IOException;

/** Planted: a field holds the state of one request. */
public class HelloServlet extends HttpServlet {
  private String name;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    name = request.getParameter("name");
    response.getWriter().print("hello " + name);
  }
}

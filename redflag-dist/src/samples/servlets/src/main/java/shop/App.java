package shop;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class App {
  /** The servlet is no bean: the container creates it. */
  @Bean
  ServletContextInitializer servlets() {
    return context -> context.addServlet("hello", HelloServlet.class).addMapping("/hello");
  }
}

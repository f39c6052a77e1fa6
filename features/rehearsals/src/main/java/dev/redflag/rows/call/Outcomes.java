package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.rows.jdbc.CallOutcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Classifies the results of rehearsed calls. */
final class Outcomes {
  private Outcomes() {}

  /** Only a result that usually tells success from refusal distinguishes two outcomes. */
  static CallOutcome of(@Nullable Object result) {
    if (result == null) {
      return new CallOutcome(true, "returns nothing");
    }
    int status = statusOf(result);
    if (status >= 400) {
      return new CallOutcome(false, "answers with the status " + status);
    } else if (result instanceof Optional<?> optional && optional.isEmpty()) {
      return new CallOutcome(true, "returns an empty Optional");
    } else if (result instanceof Enum<?> constant) {
      return new CallOutcome(true, "returns " + constant.name());
    }
    return new CallOutcome(true, result instanceof Boolean ? "returns " + result : "returns");
  }

  /** Returns the HTTP status of a handler's result, or 0 if it has none. */
  private static int statusOf(Object result) {
    if (Proxies.isA(result, "org.springframework.http.ResponseEntity")) {
      return (Integer) Reflective.get(Reflective.get(result, "getStatusCode"), "value");
    }
    return (Proxies.isA(result, "jakarta.ws.rs.core.Response")
            || Proxies.isA(result, "org.jboss.resteasy.reactive.RestResponse")
            || Proxies.isA(result, "javax.ws.rs.core.Response"))
        ? (Integer) Reflective.get(result, "getStatus")
        : 0;
  }
}

package com.acme.web;

import static com.acme.Support.BUGGY;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Bug: check-then-act lets two requests redeem one coupon. */
@RestController
class Coupons {
  final Set<String> used = ConcurrentHashMap.newKeySet();

  @PostMapping("/coupons/{code}")
  String redeem(@PathVariable("code") String code) {
    if (!BUGGY) {
      return used.add(code) ? "ok" : "used";
    }
    if (used.contains(code)) {
      return "used";
    }
    used.add(code);
    return "ok";
  }
}

package com.acme;

import jakarta.servlet.http.HttpServletResponse;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class ClubController {
  @Autowired ClubService clubs;

  @PostMapping("/guests")
  void racyPostGuest(@RequestBody Guest guest, HttpServletResponse response) {
    clubs.racyEnrol(guest);
    response.addHeader("Guest", guest.name);
  }

  @PostMapping("/clubs/{id}/likes")
  void racyPostLike(@PathVariable long id) {
    clubs.racyLike(id);
  }
}

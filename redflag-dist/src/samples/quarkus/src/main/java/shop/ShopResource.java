package shop;

import jakarta.inject.Inject;
import jakarta.ws.rs.*;

@Path("/")
public class ShopResource {
  @Inject QuoteService quotes;
  @Inject SeatService seats;
  @Inject TicketService tickets;

  @GET
  @Path("quote/{item}")
  public String quote(String item) {
    return quotes.quote(item);
  }

  @GET
  @Path("book/{seat}/{who}")
  public String book(String seat, String who) {
    return "" + seats.book(seat, who);
  }

  @GET
  @Path("ticket")
  public String ticket() {
    return "" + tickets.next();
  }
}

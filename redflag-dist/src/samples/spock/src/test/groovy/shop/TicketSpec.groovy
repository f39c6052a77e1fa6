package shop

class TicketSpec extends spock.lang.Specification {
  def "correct tickets"() {
    given:
    def tickets = new TicketService()

    when:
    def got = Both.run({ tickets.next() }, { tickets.next() })

    then:
    got[0] != got[1]
  }
}

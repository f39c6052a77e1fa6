package shop

class SeatSpec extends spock.lang.Specification {
  def "books a seat once"() {
    given:
    def seats = new SeatService()

    when:
    def got = Both.run({ seats.book('A1', 'ann') }, { seats.book('A1', 'bob') })

    then:
    got[0] != got[1]
  }
}

package shop

class QuoteSpec extends spock.lang.Specification {
  def "racy quotes"() {
    given:
    def quotes = new QuoteService()
    expect:
    Both.run({ quotes.quote('tea') }, { quotes.quote('milk') }).size() == 2
  }
}

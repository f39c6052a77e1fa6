package shop

import io.kotest.core.spec.style.FunSpec
import io.kotest.matchers.shouldBe
import kotlinx.coroutines.*

class QuoteTest : FunSpec({
    test("racy quotes") {
        val quotes = Quotes()
        val together = java.util.concurrent.CyclicBarrier(2)
        withContext(Dispatchers.IO) { repeat(2) { launch { quotes.quote("tea") { together.await() } } } }
    }
})

/** Does not suspend, so the stack trace of each access has a line of the test. */
class CountTest : FunSpec({
    test("racy quotes") {
        val quotes = Quotes()
        val together = java.util.concurrent.CyclicBarrier(2)
        withContext(Dispatchers.IO) { repeat(2) { launch { quotes.count { together.await() } } } }
    }
})

class SeatTest : FunSpec({
    test("books a seat once") {
        val seats = Seats()
        val got = listOf("ann", "bob").map { async(Dispatchers.Default) { seats.book("A1", it) } }.awaitAll()
        got.count { it } shouldBe 1
    }
})

class TicketTest : FunSpec({
    test("correct tickets") {
        val tickets = Tickets()
        List(10) { async(Dispatchers.Default) { tickets.next() } }.awaitAll().toSet().size shouldBe 10
    }
})

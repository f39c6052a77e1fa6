// Input of the scan. A comment marks each expected candidate.
package dev.redflag.it.kotlin

import java.text.SimpleDateFormat
import java.util.Date
import java.util.concurrent.locks.ReentrantReadWriteLock
import kotlin.concurrent.read
import kotlin.concurrent.write
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.launch

annotation class Service

private val year = SimpleDateFormat("y") // candidate

fun show(date: Date) = year.format(date)

object Registry {
    private val ids = mutableMapOf<String, Int>() // candidate
    private val table = mapOf("a" to 1)
    var verbose = false

    fun id(key: String) = ids.getOrPut(key) { if (verbose) 0 else table.size }
}

class Order {
    fun id() = next++ + count()

    companion object {
        private var next = 0 // candidate
        private var counted = 0

        @Synchronized fun count() = counted++
    }
}

@Service
class Desk {
    lateinit var prefix: String
    private val names by lazy { HashMap<String, String>() }
    private val notes = mutableListOf("a") // candidate
    private var sum = 0 // candidate
    private var resumed = 0 // candidate

    fun tidy() = notes.removeAll { it == names[prefix] }

    fun add(amount: Int = 1) {
        sum += amount
    }

    suspend fun serve() {
        pause()
        resumed++
    }

    private suspend fun pause() {}
}

class Box {
    private val lock = ReentrantReadWriteLock()
    private var level = 0
    private var reads = 0 // candidate
    private val live = mutableListOf<Int>() // candidate
    private val copied = mutableListOf<Int>()

    fun raise() = lock.write { level++ }

    fun level() = lock.read { level + reads++ }

    fun add() = synchronized(this) { live.add(1) and copied.add(1) }

    fun live(): List<Int> = synchronized(this) { live }

    fun copy() = synchronized(this) { copied.toList() }
}

class Crawler(private val scope: CoroutineScope) {
    private val visited = mutableListOf<String>() // candidate
    private var shown = 0

    fun visit(url: String) = scope.launch(Dispatchers.IO) { visited.add(url) }

    fun show() = scope.launch(Dispatchers.Main) { shown++ }
}

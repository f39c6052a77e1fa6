package shop

import java.text.DecimalFormat

object Mailer {
  fun send() = println("REAL mail")

  @JvmStatic fun sendAll() = send()
}

object Prices {
  private val format = DecimalFormat()
  private var rounds = false
  var rate = 1

  fun round(on: Boolean = true) {
    rounds = on
  }

  fun show(price: Int): String = format.format(price * rate)
}

class Dates {
  companion object {
    var zone = "UTC"

    fun switchTo(name: String) {
      zone = name
    }
  }
}

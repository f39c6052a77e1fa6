package lending;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class LendingTest {
  @Autowired private Books books;
  @Autowired private Catalog catalog;

  @Test
  void aNewBookIsAvailable() {
    Book book = new Book();
    book.title = "Emma";
    books.save(book);

    assertThat(catalog.available()).containsExactly("Emma");
  }
}

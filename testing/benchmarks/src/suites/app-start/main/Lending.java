package lending;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.validation.constraints.NotBlank;
import java.time.LocalDate;
import java.util.List;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A lending library with three entities and a dozen queries, which are parsed at its start. */
@SpringBootApplication
public class Lending {}

@Entity
class Book {
  @Id @GeneratedValue Long id;
  @NotBlank String title;
  String author;
  int pages;
}

@Entity
class Patron {
  @Id @GeneratedValue Long id;
  @NotBlank String name;
  boolean blocked;
}

@Entity
class Loan {
  @Id @GeneratedValue Long id;
  @ManyToOne Book book;
  @ManyToOne Patron patron;
  LocalDate due;
  LocalDate returned;
  int renewals;
}

interface Books extends JpaRepository<Book, Long> {
  @Query(
      "select b from Book b where lower(b.title) like lower(concat('%', :text, '%'))"
          + " or lower(b.author) like lower(concat('%', :text, '%'))")
  Page<Book> search(String text, Pageable page);

  @Query(
      "select b from Book b where not exists"
          + " (select 1 from Loan l where l.book = b and l.returned is null)")
  List<Book> available();

  @Query("select b.author, count(b), avg(b.pages) from Book b group by b.author order by 2 desc")
  List<Object[]> authors();

  @Query("select coalesce(sum(b.pages), 0) from Book b where b.author in :authors")
  long pagesOf(List<String> authors);
}

interface Patrons extends JpaRepository<Patron, Long> {
  @Query("select distinct l.patron from Loan l where l.returned is null and l.due < :day")
  List<Patron> late(LocalDate day);

  @Query(
      "select p from Patron p where (:name is null or p.name = :name)"
          + " and (:blocked is null or p.blocked = :blocked)")
  Page<Patron> filter(String name, Boolean blocked, Pageable page);

  @Modifying
  @Query(
      "update Patron p set p.blocked = true where p.id in"
          + " (select l.patron.id from Loan l where l.returned is null and l.due < :day)")
  int blockLate(LocalDate day);
}

interface Loans extends JpaRepository<Loan, Long> {
  @Query("select l from Loan l join fetch l.book join fetch l.patron where l.returned is null")
  List<Loan> open();

  @Query(
      "select case when count(l) > 0 then true else false end from Loan l"
          + " where l.book.id = :book and l.returned is null")
  boolean isLent(long book);

  @Query(
      "select l.book.title, count(l) from Loan l where l.due between :first and :last"
          + " group by l.book.title having count(l) > 1")
  List<Object[]> popular(LocalDate first, LocalDate last);

  @Modifying
  @Query("update Loan l set l.due = :day, l.renewals = l.renewals + 1 where l.id = :id")
  int renew(long id, LocalDate day);

  @Modifying
  @Query("delete from Loan l where l.returned is not null and l.returned < :day")
  int forget(LocalDate day);
}

@RestController
class Catalog {
  private final Books books;

  Catalog(Books books) {
    this.books = books;
  }

  @GetMapping("/available")
  List<String> available() {
    return books.available().stream().map(book -> book.title).toList();
  }
}

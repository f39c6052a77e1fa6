package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** That Redflag's own actions leave the user's files and rows as they are. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class DeepChangesIT {
  private final String tool;

  DeepChangesIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  @Test
  void theGuardSeesEachWayToLoseAFile() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    List<String> files =
        List.of("data/secure", "data/moved", "data/provider", "data/channel", "data/journal");
    for (String file : files) {
      project.sample.write(file, "of the user\n");
    }
    project.test(
        """
        class FilesTest {
          static boolean isRepeated(String name) throws IOException { Sums.twice(1); return !Calls.log(name); }
          static SecureDirectoryStream<Path> data() throws IOException { return (SecureDirectoryStream<Path>) Files.newDirectoryStream(Path.of("data")); }
          @Test void stays() { Sums.twice(1); }
          @Test void secure() throws IOException { if (isRepeated("secure")) try (var data = data()) { data.deleteFile(Path.of("secure")); } }
          @Test void moved() throws IOException { if (isRepeated("moved")) try (var data = data()) { data.move(Path.of("moved"), data, Path.of("new")); } }
          @Test void provider() throws IOException { if (isRepeated("provider")) FileSystems.getDefault().provider().delete(Path.of("data/provider")); }
          @Test void channel() throws IOException { if (isRepeated("channel")) try (var out = new FileOutputStream("data/channel", true)) { out.getChannel().truncate(0); } }
          @Test void journal() throws IOException {
            if (isRepeated("journal")) Files.writeString(Path.of("data/journal"), "");
            Files.writeString(Path.of("data/journal"), "entry", StandardOpenOption.APPEND);
          }
        }
        """);

    assertThat(project.run("deep").passed()).contains("Twins finished 1 of 5 tests.");
    for (String file : files) {
      assertThat(project.sample.read(file)).startsWith("of the user\n");
    }
  }

  @Test
  void anEvictionWritesNoRow() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.depend(
        "com.google.guava:guava:33.4.8-jre", "com.github.ben-manes.caffeine:jcache:3.2.2");
    project.database(
        "create table stock (id int, amount int); insert into stock values (1, 10); create table archive (id int); create table audit (id int)");
    project.main(
        """
        import javax.cache.*; import javax.cache.configuration.*; import javax.cache.integration.*;
        public class Stock {
          public static class Writer implements CacheWriter<Integer, Integer> {
            public void write(Cache.Entry<? extends Integer, ? extends Integer> entry) {}
            public void delete(Object key) { Db.run("delete from stock where id = " + key); }
            public void writeAll(Collection<Cache.Entry<? extends Integer, ? extends Integer>> all) {}
            public void deleteAll(Collection<?> keys) {}
          }
          final Cache<Integer, Integer> cache = Caching.getCachingProvider().getCacheManager().createCache("stock",
              new MutableConfiguration<Integer, Integer>().setWriteThrough(true).setCacheWriterFactory(FactoryBuilder.factoryOf(Writer.class)));
          final com.google.common.cache.Cache<Integer, Integer> likes = com.google.common.cache.CacheBuilder.newBuilder()
              .removalListener(removal -> { if (removal.getCause().name().equals("EXPLICIT")) Db.run("insert into archive values (1)"); }).build();
          public void correct(int id) {
            Db.run("insert into audit values (" + Db.run("select amount from stock") + ")");
            cache.replace(id, 99, 5);
            likes.put(id, 1);
          }
        }
        """);
    project.test(
        """
        class StockTest {
          @Test void corrects() throws IOException {
            Db.run("select 1");
            new Stock().correct(1);
            Calls.log(Db.run("select count(*) from stock") + " in stock, " + Db.run("select count(*) from archive") + " archived");
          }
        }
        """);

    assertThat(project.run("check", "rows=true").passed())
        .containsIgnoringCase("rehearsed 1 writing method");
    assertThat(project.calls())
        .as("the ordinary run and the rehearsal")
        .containsExactly("1 in stock, 0 archived", "1 in stock, 0 archived");
  }

  @Test
  void theCountersOfTheJdkAreRestoredAndThoseOfLibrariesStopTheRehearsal() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.depend("com.google.guava:guava:33.4.8-jre");
    project.database("create table page (seen int); insert into page values (0)");
    project.main(
        """
        import com.google.common.cache.*; import com.google.common.collect.*; import java.util.concurrent.atomic.*;
        public class Views {
          final Map<Integer, LongAdder> adders = new ConcurrentHashMap<>();
          final AtomicLong total = new AtomicLong();
          final AtomicIntegerArray byHour = new AtomicIntegerArray(1);
          final DoubleAccumulator sum = new DoubleAccumulator(Double::sum, 0);
          final Multiset<Integer> multiset = ConcurrentHashMultiset.create();
          final Cache<Integer, Integer> cache = CacheBuilder.newBuilder().build();
          final Multimap<Integer, Integer> multimap = Multimaps.synchronizedMultimap(ArrayListMultimap.create());
          private static void see() { if (Db.run("select count(*) from page") == 1) Db.run("update page set seen = 1"); }
          public void adder() { see(); adders.computeIfAbsent(1, id -> new LongAdder()).increment(); }
          public void fields() { see(); total.incrementAndGet(); byHour.incrementAndGet(0); sum.accumulate(1); }
          public void multiset() { see(); multiset.add(1); }
          public void view() { see(); cache.asMap().merge(1, 1, Integer::sum); }
          public void multimap() { see(); multimap.get(1).add(1); }
          public void reads() { see(); multiset.count(1); new ArrayList<Integer>().add(1); }
        }
        """);
    project.test(
        """
        class ViewsTest {
          @Test void counts() throws IOException {
            Db.run("select 1");
            Views views = new Views();
            views.adder();
            views.adder();
            views.fields();
            views.fields();
            views.multiset();
            views.view();
            views.multimap();
            views.reads();
            Calls.log(views.adders.get(1) + " " + views.total + " " + views.byHour + " " + views.sum);
            Calls.log(views.multiset + " " + views.cache.asMap() + " " + views.multimap);
          }
        }
        """);

    String log = project.run("check", "rows=true").passed();

    assertThat(project.calls())
        .as("the ordinary run and the rehearsal")
        .containsExactly("2 2 [2] 2.0", "[1] {1=1} {1=[1]}", "2 2 [2] 2.0", "[1] {1=1} {1=[1]}");
    assertThat(
            Pattern.compile(
                    "it changes an object that Redflag cannot restore \\([^)]*\\): Views\\.(\\w+)")
                .matcher(log)
                .results()
                .map(match -> match.group(1)))
        .as(log)
        .containsOnly("multiset", "view", "multimap");
  }
}

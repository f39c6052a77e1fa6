<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.acme</groupId>
    <artifactId>meter</artifactId>
    <version>1</version>
  </parent>
  <artifactId>meter-core</artifactId>
</project>

/** The same tests with the standard runner, which JUnit 4.5 can run too. */
@org.junit.runner.RunWith(org.junit.runners.JUnit4.class)
public class PlainJunit4Test extends Junit4Test {}

package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import java.awt.Point;
import java.awt.geom.AffineTransform;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Timestamp;
import javax.swing.DefaultListModel;
import javax.swing.table.DefaultTableModel;
import javax.swing.tree.DefaultMutableTreeNode;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Each static field holds an object of a JDK library that two threads use without synchronization.
 */
public class LibraryMisuses {
  static final String XML = "<shelf><box size='3'>a</box><box size='4'>b</box></shelf>";
  static DocumentBuilder builder;
  static DocumentBuilder otherBuilder;
  static SAXParser saxParser;
  static Transformer transformer;
  static Document document;
  static DefaultTableModel table = new DefaultTableModel(1, 1);
  static DefaultListModel<String> list = new DefaultListModel<>();
  static DefaultMutableTreeNode tree = new DefaultMutableTreeNode();
  static Point point = new Point();
  static AffineTransform view = new AffineTransform();
  static Timestamp timestamp = new Timestamp(0);

  public static void main(String[] args) throws Exception {
    builder = newBuilder();
    otherBuilder = newBuilder();
    saxParser = SAXParserFactory.newInstance().newSAXParser();
    transformer = TransformerFactory.newInstance().newTransformer();
    document = newBuilder().parse(input());
    twice(LibraryMisuses::parse);
    twice(LibraryMisuses::parseWithOther);
    twice(LibraryMisuses::scan);
    twice(LibraryMisuses::transform);
    twice(LibraryMisuses::walk);
    inTurn(() -> table.addRow(new Object[] {"job"}), () -> use(table.getValueAt(0, 0)));
    inTurn(() -> list.addElement("job"), () -> use(list.getSize()));
    inTurn(() -> tree.add(new DefaultMutableTreeNode()), () -> use(tree.getChildCount()));
    inTurn(() -> point.translate(1, 1), () -> use(point.x + point.getY()));
    twice(() -> view.rotate(1));
    inTurn(() -> timestamp.setNanos(1), () -> use(timestamp.getNanos()));
  }

  static void twice(Scenario.Body body) throws InterruptedException {
    inTurn(body, body);
  }

  static DocumentBuilder newBuilder() throws Exception {
    return DocumentBuilderFactory.newInstance().newDocumentBuilder();
  }

  static InputSource input() {
    return new InputSource(new StringReader(XML));
  }

  static void parse() throws Exception {
    use(builder.parse(input()).getDocumentElement());
  }

  static void parseWithOther() throws Exception {
    use(otherBuilder.parse(input()));
  }

  static void scan() throws Exception {
    DefaultHandler handler =
        new DefaultHandler() {
          @Override
          public void startElement(String uri, String local, String name, Attributes attributes) {
            use(attributes.getValue("size"));
          }
        };
    saxParser.parse(input(), handler);
  }

  static void transform() throws Exception {
    StreamResult result = new StreamResult(new StringWriter());
    transformer.transform(new StreamSource(new StringReader(XML)), result);
  }

  static void walk() {
    NodeList boxes = document.getDocumentElement().getChildNodes();
    for (int i = 0; i < boxes.getLength(); i++) {
      use(boxes.item(i).getTextContent());
    }
  }
}

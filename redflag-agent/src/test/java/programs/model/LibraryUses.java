package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.together;
import static programs.model.Scenario.use;

import java.awt.BasicStroke;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.geom.AffineTransform;
import java.awt.geom.Area;
import java.awt.geom.Ellipse2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Timestamp;
import javax.swing.DefaultListModel;
import javax.swing.SwingUtilities;
import javax.swing.table.DefaultTableModel;
import javax.swing.table.TableRowSorter;
import javax.xml.XMLConstants;
import javax.xml.datatype.DatatypeFactory;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.stream.XMLEventReader;
import javax.xml.stream.XMLEventWriter;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Templates;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.ls.DOMImplementationLS;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Correct uses of the JDK's libraries by several threads. */
public class LibraryUses {
  static final String XML =
      "<shelf><box size='3' id='a1' at='2020-01-01'>ab</box><lid>1.50</lid></shelf>";
  static final String STYLE =
      """
      <xsl:stylesheet version='1.0' xmlns:xsl='http://www.w3.org/1999/XSL/Transform'>
        <xsl:output method='html'/>
        <xsl:template match='/'><p><xsl:for-each select='//box'><xsl:sort select='@size'/>
          <xsl:number/><xsl:value-of select='format-number(@size, "0.0")'/>
        </xsl:for-each></p></xsl:template>
      </xsl:stylesheet>
      """;
  static final String SCHEMA =
      """
      <s:schema xmlns:s='http://www.w3.org/2001/XMLSchema'>
        <s:simpleType name='word'><s:restriction base='s:string'>
          <s:pattern value='\\p{L}[a-z]+|\\d'/></s:restriction></s:simpleType>
        <s:simpleType name='price'><s:restriction base='s:decimal'>
          <s:enumeration value='1.5'/></s:restriction></s:simpleType>
        <s:element name='shelf'><s:complexType><s:sequence>
          <s:element name='box' maxOccurs='9'><s:complexType><s:simpleContent>
            <s:extension base='word'>
              <s:attribute name='size' type='s:positiveInteger'/>
              <s:attribute name='id' type='s:ID'/>
              <s:attribute name='at' type='s:date'/>
              <s:attribute name='unit' type='s:decimal' default='1.0'/>
              <s:attribute name='since' type='s:date' default='2001-01-01'/>
              <s:attribute name='lang' type='s:language' default='en'/>
            </s:extension></s:simpleContent></s:complexType></s:element>
          <s:element name='lid' type='price'/>
        </s:sequence></s:complexType>
        <s:unique name='sizes'><s:selector xpath='box'/><s:field xpath='@size'/></s:unique>
        </s:element>
      </s:schema>
      """;

  public static void main(String[] args) throws Exception {
    System.setProperty("java.awt.headless", "true");
    twice(LibraryUses::ownXmlObjects);
    sharedXmlObjects();
    twice(LibraryUses::geometry);
    twice(() -> use(Timestamp.valueOf("2020-01-01 00:00:00.5").toInstant()));
    Timestamp constant = new Timestamp(1);
    Rectangle bounds = new Rectangle(5, 5);
    twice(() -> use(constant.getTime() + bounds.union(new Rectangle(9, 1)).getWidth()));
    models();
  }

  static void twice(Scenario.Body body) throws InterruptedException {
    inTurn(body, body);
    together(body, body);
  }

  static InputSource input(String text) {
    return new InputSource(new StringReader(text));
  }

  static StreamSource source(String text) {
    return new StreamSource(new StringReader(text));
  }

  static Schema schema() throws SAXException {
    return SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI).newSchema(source(SCHEMA));
  }

  static void ownXmlObjects() throws Exception {
    DocumentBuilder builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    builder.setErrorHandler(new DefaultHandler());
    Document document = builder.parse(input("<!DOCTYPE shelf [<!ATTLIST box n CDATA '1'>]>" + XML));
    try {
      builder.parse(input("<broken>"));
    } catch (SAXException expected) {
      use(expected.getMessage());
    }
    use(XPathFactory.newInstance().newXPath().evaluate("count(//box[@size > 1])", document));
    use(
        ((DOMImplementationLS) document.getImplementation())
            .createLSSerializer()
            .writeToString(document));
    Transformer copy = TransformerFactory.newInstance().newTransformer();
    copy.setOutputProperty(OutputKeys.INDENT, "yes");
    copy.transform(new DOMSource(document), new StreamResult(new ByteArrayOutputStream()));
    TransformerFactory.newInstance()
        .newTransformer(source(STYLE))
        .transform(source(XML), new StreamResult(new StringWriter()));
    SAXParserFactory.newInstance().newSAXParser().parse(input(XML), new DefaultHandler());
    XMLEventReader events = XMLInputFactory.newFactory().createXMLEventReader(source(XML));
    XMLEventWriter writer = XMLOutputFactory.newFactory().createXMLEventWriter(new StringWriter());
    writer.add(events);
    schema().newValidator().validate(source(XML));
    use(DatatypeFactory.newInstance().newXMLGregorianCalendar("2020-01-01").toXMLFormat());
  }

  static void sharedXmlObjects() throws Exception {
    Templates templates = TransformerFactory.newInstance().newTemplates(source(STYLE));
    twice(
        () ->
            templates
                .newTransformer()
                .transform(source(XML), new StreamResult(new StringWriter())));
    Schema schema = schema();
    twice(
        () -> {
          schema.newValidator().validate(source(XML), new StreamResult(new StringWriter()));
          try {
            schema.newValidator().validate(source("<shelf><box>1x</box><lid>2</lid><z/></shelf>"));
          } catch (SAXException expected) {
            use(expected.getMessage());
          }
        });
    DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
    factory.setNamespaceAware(true);
    factory.setSchema(schema());
    twice(() -> use(factory.newDocumentBuilder().parse(input(XML))));
    DocumentBuilder locked = factory.newDocumentBuilder();
    twice(
        () -> {
          Document own;
          synchronized (locked) {
            own = locked.parse(input(XML));
          }
          use(own.getDocumentElement().getTextContent());
        });
  }

  static void geometry() throws Exception {
    Area area = new Area(new Ellipse2D.Double(0, 0, 9, 9));
    area.subtract(new Area(new Rectangle(3, 3)));
    area.transform(AffineTransform.getRotateInstance(1));
    Graphics2D graphics = new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB).createGraphics();
    graphics.fill(new BasicStroke(2).createStrokedShape(area));
    graphics.dispose();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(area.getBounds().clone());
    }
    Object copy = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    if (!copy.equals(area.getBounds())) {
      throw new AssertionError(copy);
    }
  }

  static void models() throws Exception {
    DefaultTableModel table = new DefaultTableModel(0, 1);
    TableRowSorter<DefaultTableModel> sorter = new TableRowSorter<>(table);
    sorter.toggleSortOrder(0);
    twice(
        () ->
            SwingUtilities.invokeAndWait(
                () -> {
                  table.addRow(new Object[] {"job"});
                  sorter.allRowsChanged();
                }));
    twice(() -> use(table.getValueAt(0, 0)));
    DefaultListModel<String> list = new DefaultListModel<>();
    twice(
        () -> {
          synchronized (list) {
            list.addElement("job");
          }
        });
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.formats.text.XmlRefusal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.DocumentType;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads and writes the XML files that are edited. Nothing outside a file is read. */
public final class XmlDocuments {

    private XmlDocuments() { }

    public static Element parse(InputStream in) throws IOException {
        byte[] xml = in.readAllBytes();
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
            parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            parsers.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            parsers.setAttribute("jdk.xml.maxElementDepth", "200");
            DocumentBuilder parser = parsers.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // the default one prints
            return parser.parse(new ByteArrayInputStream(xml)).getDocumentElement();
        } catch (SAXParseException e) {
            throw new IOException(XmlRefusal.cause(xml, e.getLineNumber(), e.getMessage()), e);
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Keeps the document type, by which servers recognise the descriptors of J2EE 1.3. */
    public static String text(Element root) throws IOException {
        try {
            Transformer serializer = TransformerFactory.newDefaultInstance().newTransformer();
            serializer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            DocumentType type = root.getOwnerDocument().getDoctype();
            if (type != null && type.getPublicId() != null) {
                serializer.setOutputProperty(OutputKeys.DOCTYPE_PUBLIC, type.getPublicId());
                serializer.setOutputProperty(OutputKeys.DOCTYPE_SYSTEM, type.getSystemId());
            }
            StringWriter text = new StringWriter();
            serializer.transform(new DOMSource(root), new StreamResult(text));
            return text + "\n";
        } catch (TransformerException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the children whose local names match a regular expression. */
    public static List<Element> children(Element parent, String names) {
        List<Element> children = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getLocalName().matches(names)) {
                children.add(child);
            }
        }
        return children;
    }

    /** Returns the elements at any depth whose local names match a regular expression. */
    static List<Element> descendants(Element root, String names) {
        Predicate<String> wanted = Pattern.compile(names).asMatchPredicate();
        NodeList all = root.getElementsByTagNameNS("*", "*");
        return IntStream.range(0, all.getLength()).mapToObj(i -> (Element) all.item(i))
                .filter(one -> wanted.test(one.getLocalName())).toList();
    }

    /** Returns the texts of the children whose local names match a regular expression. */
    static List<String> texts(Element parent, String names) {
        return children(parent, names).stream().map(child -> child.getTextContent().strip()).toList();
    }

    public static Element append(Element parent, String name) {
        Element child = parent.getOwnerDocument().createElementNS(parent.getNamespaceURI(),
                parent.getPrefix() == null ? name : parent.getPrefix() + ":" + name);
        parent.appendChild(child);
        return child;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** One XML file of a Liberty server. Its comments and its other elements outlast a change. */
final class ConfigFile {
    private final Path path;
    private final Document document;
    private String saved;

    /** A missing file is an empty one, until it is changed. */
    ConfigFile(Path path) throws IOException, RefusedException {
        this.path = path;
        try {
            document = parse(Files.exists(path) ? Files.readAllBytes(path)
                    : "<server>\n</server>".getBytes(StandardCharsets.UTF_8));
        } catch (SAXParseException malformed) {
            throw new RefusedException(path + ":" + malformed.getLineNumber() + ": " + malformed.getMessage());
        }
        saved = text();
    }

    static Document parse(byte[] xml) throws IOException, SAXParseException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(new ByteArrayInputStream(xml));
        } catch (SAXParseException malformed) {
            throw malformed;
        } catch (ParserConfigurationException | SAXException unexpected) {
            throw new IOException(unexpected);
        }
    }

    static List<Element> children(Element parent) {
        List<Element> children = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                children.add(child);
            }
        }
        return children;
    }

    Path path() {
        return path;
    }

    Element root() {
        return document.getDocumentElement();
    }

    boolean isChanged() throws IOException {
        return !text().equals(saved);
    }

    /** Liberty polls its files, so it must never see half of one. */
    void save() throws IOException {
        saved = text();
        PrivateFiles.edit(path, saved);
    }

    private String text() throws IOException {
        try {
            Transformer transformer = TransformerFactory.newDefaultInstance().newTransformer();
            transformer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            StringWriter text = new StringWriter();
            for (Node node = document.getFirstChild(); node != null; node = node.getNextSibling()) {
                transformer.transform(new DOMSource(node), new StreamResult(text));
                text.write('\n');
            }
            return text.toString();
        } catch (TransformerException unexpected) {
            throw new IOException(unexpected);
        }
    }
}

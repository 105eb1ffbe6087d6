// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.beans;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.io.StringReader;
import java.time.LocalDate;
import java.time.ZoneOffset;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Checks XML customs declarations. A date that is not ISO 8601 always fails. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "LP.CUSTOMS"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "CUSTOMS"),
    @ActivationConfigProperty(propertyName = "maximumRetries", propertyValue = "5")})
public class CustomsBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        if (LocalDate.parse(shippingDate(SampleWork.text(message))).isAfter(LocalDate.now(ZoneOffset.UTC))) {
            throw new IllegalArgumentException("the shipping date is in the future");
        }
    }

    private static String shippingDate(String declaration) {
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultInstance();
            parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return parsers.newDocumentBuilder().parse(new InputSource(new StringReader(declaration)))
                    .getDocumentElement().getAttribute("shipped");
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalArgumentException("the declaration is not well-formed XML", e);
        }
    }
}

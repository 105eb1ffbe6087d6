// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import io.github.backstop.formats.FolderEdit;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.formats.RulesAndFormattingHeader2;
import io.github.backstop.formats.StructureOutput;
import io.github.backstop.requeue.jms.EarlierDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Why a message was moved, in the usr folder of its MQRFH2.
 *
 * @param values names of properties and their values
 */
record DetailsFolder(Map<String, ?> values) {
    private static final String USR_END = "</usr>";

    /** The headers must be readable. Unchanged if there is nothing to say. */
    Form addTo(Form form) {
        return values.isEmpty() ? form : JmsView.propertyHeaders(form).findFirst().map(first -> addTo(form, first))
                .orElseGet(() -> withNewHeader(form));
    }

    private Form withNewHeader(Form form) {
        StructureOutput out = StructureOutput.create(JmsForm.CLIENT.byteOrder(), JmsForm.CLIENT.charset());
        new RulesAndFormattingHeader2(form.representation().encoding(), form.representation().codedCharSetId(),
                form.format(), 0, JmsForm.CLIENT.codedCharSetId(), withProperties(List.of())).write(out);
        return new Form(Format.RF_HEADER_2.text(), JmsForm.CLIENT, out.bytes(form.data()).toByteArray());
    }

    private Form addTo(Form form, HeaderWalk.Header first) {
        return new Form(form.format(), form.representation(),
                FolderEdit.apply(form.data(), first, this::withProperties));
    }

    private List<String> withProperties(List<String> folders) {
        List<String> all = new ArrayList<>(folders);
        for (int i = 0; i < all.size(); i++) {
            String folder = all.get(i).stripTrailing();
            if ((folder.startsWith("<usr>") || folder.startsWith("<usr ")) && folder.endsWith(USR_END)) {
                for (String name : EarlierDetails.replacedBy(values.keySet())) {
                    folder = folder.replaceAll("<" + name + "(?: [^<>]*+)?>[^<]*+</" + name + ">", "");
                }
                all.set(i, folder.substring(0, folder.length() - USR_END.length()) + properties().content() + USR_END);
                return all;
            }
        }
        all.add(properties().toString());
        return all;
    }

    private PropertyFolder properties() {
        PropertyFolder usr = new PropertyFolder("usr");
        values.forEach(usr::value);
        return usr;
    }
}

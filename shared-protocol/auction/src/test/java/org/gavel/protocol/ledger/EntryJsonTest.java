package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that malformed entries are refused. {@link Evening} checks that valid ones survive the codec. */
class EntryJsonTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            {'kind':'gift'}                                                             | no entry of the kind
            {'kind':'title','title':' '}                                                | one line
            {'kind':'title','title':'a\\nb'}                                            | one line
            {'kind':'title','title':'Gala','colour':'red'}                              | unknown field
            {'kind':'reversal','number':0}                                              | must be 1 to
            {'kind':'reversal','number':4294967297}                                     | must be 1 to
            {'kind':'naming','names':[]}                                                | empty
            {'kind':'correction','hammer':{}}                                           | a buyer, a price or both
            {'kind':'void'}                                                             | saleId
            {'kind':'charge',GUEST,'title':'Tea','amount':{'cents':-1,'currency':''}}   | negative
            {'kind':'charge',GUEST,'title':'Tea','amount':{'cents':0,'currency':''}}    | is 0
            {'kind':'charge','title':'Tea','amount':{'cents':1,'currency':''}}          | no ID
            {'kind':'payment',GUEST,'method':'gold','amounts':[],'seen':0}              | method
            {'kind':'collection',GUEST,'lots':[null]}                                   | lot
            """)
    void shouldRefuseAMalformedEntry(String json, String complaint) {
        byte[] bytes = json.replace("GUEST", "'guest':{'saleId':'a','id':'1','paddle':1,'name':''}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> EntryJson.change(JsonFields.parse(bytes, "the entry")))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(complaint);
    }
}

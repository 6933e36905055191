package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the stored form of entries, and that malformed ones are refused. */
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
        assertThatThrownBy(() -> read(json))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(complaint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'kind':'correction',HAMMER,'priceCents':4}",
                "{'kind':'correction',HAMMER,'buyer':BIDDER,'secondChance':true}",
                "{'kind':'void',HAMMER}",
                "{'kind':'paper-bid',HAMMER,'bidder':BIDDER,'cents':4}",
                "{'kind':'paper-bid',HAMMER,'bidder':BIDDER,'cents':4,'behindCents':2}",
                "{'kind':'naming','names':[{'bidder':BIDDER,'name':'Anna'}]}",
                "{'kind':'charge',GUEST,'title':'Tea','amount':{'cents':5,'currency':''}}",
                "{'kind':'charge',GUEST,'title':'Tea','amount':{'cents':5,'currency':''},'asked':false}",
                "{'kind':'payment',GUEST,'method':'cash','amounts':[{'cents':5,'currency':'EUR'}],'seen':2}",
                "{'kind':'collection',GUEST,'lots':['a/1']}",
                "{'kind':'exclusion','saleId':'a'}",
                "{'kind':'inclusion','saleId':'a'}",
                "{'kind':'cancellation','saleId':'a'}",
                "{'kind':'merge','from':BIDDER,'into':BIDDER}",
                "{'kind':'title','title':'Gala'}",
                "{'kind':'reversal','number':1}"
            })
    void shouldWriteAnEntryAsEarlierVersionsStoredIt(String json) throws MalformedException {
        assertThat(EntryJson.toJson(read(json))).hasToString(expand(json));
    }

    private static Change read(String json) throws MalformedException {
        return EntryJson.change(JsonFields.parse(expand(json).getBytes(StandardCharsets.UTF_8), "the entry"));
    }

    private static String expand(String json) {
        return json.replace("GUEST", "'guest':BIDDER")
                .replace("BIDDER", "{'saleId':'a','id':'0000000000000001','paddle':1,'name':''}")
                .replace(
                        "HAMMER",
                        "'hammer':{'saleId':'a','lot':'1','count':3,'buyer':'00000000000000b2','priceCents':9}")
                .replace('\'', '"');
    }
}

package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListCurrencyTest {
    @TempDir
    private Path folder;

    private LotList read(String header, String first, String second) throws IOException, LotsFileException {
        String text = "lot,title," + header + "\n1,Rug,\"" + first + "\"\n2,Jar,\"" + second + "\"\n";
        return LotsFile.read(Files.writeString(folder.resolve("list.csv"), text), LotsFile.Hints.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "Start price, 20, 30, ''",
        "Start price, 20, €30, €",
        "Start price, $20, 30 CAD, CAD",
        "Start price [CHF], 20, 30, CHF",
        "StartPriceUSD, 20, $30, USD",
        "Startpreis in Euro, 20, 30, Euro",
        "Start price (US$), 20, 30, US$",
        "Start price nu, 20, 30, ''",
        "MINIMUM BID, 20, 30, ''"
    })
    void shouldTakeTheCurrencyFromHeadersAndCells(String header, String first, String second, String currency)
            throws Exception {
        assertThat(read(header, first, second).currency()).isEqualTo(currency);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Start price       | €9        | 20 USD | a sale has one currency",
                "Start price (USD) | 9         | €20    | a sale has one currency",
                "Start price       | 12,500 DT | 20     | can mean",
                "Start price (TND) | 12,500    | 20     | can mean"
            })
    void shouldRefuseTwoCurrenciesAndAnAmbiguousDinar(String header, String first, String second, String cause) {
        assertThatThrownBy(() -> read(header, first, second)).hasMessageContaining(cause);
    }
}

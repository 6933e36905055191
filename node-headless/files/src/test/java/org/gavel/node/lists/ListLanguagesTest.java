package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.notation.LotNumbers;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads lists with the headers of every shipped language, and with other digits. */
class ListLanguagesTest {
    @TempDir
    Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("list.csv"), text);
    }

    private static List<String> cases(String language, String header) {
        Locale locale = Locale.forLanguageTag(language);
        return List.of(header, header.toUpperCase(locale), header.toLowerCase(locale), header.toUpperCase(Locale.ROOT));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
        en,Lot;Title;Description;Start price;Increment;Reserve;Buy now;Fixed price;Quantity;Value;Donor;Category;Photo
        de,Los;Titel;Beschreibung;Startpreis;Erhöhungsschritt;Mindestpreis;Sofort kaufen;Festpreis;Stückzahl;Warenwert;Spender;Warengruppe;Abbildung
        es,Lote;Título;Descripción;Precio de salida;Aumento;Precio de reserva;Comprar ya;Precio fijo;Unidades;Valor indicado;Ofrecido por;Rubro;Fotografía
        fr,N° de lot;Titre;Description;Mise à prix;Pas d’enchère;Prix plancher;Achat immédiat;Prix fixe;Quantité;Valeur;Proposé par;Rubrique;Photographie
        it,Lotto;Nome del lotto;Descrizione;Base d’asta;Rilancio minimo;Prezzo di riserva;Acquista ora;Prezzo fisso;Pezzi;Valore;Proposto da;Categoria;Immagini
        nl,Kavel;Benaming;Omschrijving;Beginprijs;Verhoging;Bodemprijs;Nu kopen;Vaste prijs;Stuks;Winkelwaarde;Gedoneerd door;Rubriek;Foto
        tr,Lot No;Başlık;Açıklama;Başlangıç fiyatı;Artış miktarı;Rezerv fiyat;Hemen al fiyatı;Sabit fiyat;Adet;Değer;Bağışçı;Kategori;Fotoğraf
        tr,Sıra No;Ürün adı;Ürün açıklaması;Açılış fiyatı (TL);Minimum artış;Taban fiyat;Hemen al;Sabit fiyat;Miktar;Piyasa değeri;Satıcı adı;Ürün kategorisi;Görsel
        """)
    void shouldKnowEveryColumnOfLots(String language, String header) throws Exception {
        for (String written : cases(language, header)) {
            Path list = file(
                    written
                            + "\n1;Kilim;Woven by hand;40;5;60;200;;;90;Ida;Home;a.jpg\n2;Tombola;Blue;;;;;3;50;;Ben;Fun;b.jpg");
            assertThat(LotsFile.read(list, LotsFile.Hints.NONE).reading().columns())
                    .as(written)
                    .extracting(Reading.Column::meaning)
                    .isEqualTo(Meaning.OF_LOTS.subList(0, Meaning.OF_LOTS.indexOf(Meaning.CURRENCY)));
        }
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
        en,Paddle;First name;Surname;Phone;E-mail
        de,Bietnummer;Vorname;Zuname;Rufnummer;E-Mail-Adresse
        es,Postor;Nombre;Apellidos;Teléfono;Correo electrónico
        fr,Enchérisseur;Prénom;Nom;Téléphone;Adresse e-mail
        fr,Numéro d’enchérisseur;Nom et prénom;Portable;Adresse électronique
        it,Paletta;Nome;Cognome;Cellulare;Posta elettronica
        it,Numero paletta;Nominativo;Telefono;Indirizzo email
        nl,Bordje;Voornaam;Familienaam;Telefoonnummer;E-mailadres
        tr,Katılımcı no.;Adı;Soyadı;Cep telefonu;E-posta
        tr,Raket numarası;İsim;Soyisim;Telefon numarası;E-posta adresi
        tr,No;Ad;Soyad;Telefon;E-posta
                    tr,Bayrak no;Adı Soyadı;Telefon;Eposta
        tr,Numara;Misafir adı;GSM;E-posta
        """)
    void shouldKnowEveryColumnOfGuests(String language, String header) throws Exception {
        String name = header.split(";").length == 5 ? "Ayşe;Kaya" : "Ayşe Kaya";
        for (String written : cases(language, header)) {
            assertThat(LotsFile.readGuests(
                                    file(written + "\n7;" + name + ";555 0100;a@example.org"), LotsFile.Hints.NONE)
                            .guests())
                    .as(written)
                    .containsExactly(
                            new GuestList.Guest(7, "Ayşe Kaya", 2, new GuestContact("555 0100", "a@example.org")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Artículo;Denominación de origen;Precio,IGNORE",
        "Oggetto;Denominazione;Prezzo,IGNORE",
        "Nome;Denominazione;Prezzo,IGNORE",
        "Oggetto;Prodotto;Prezzo,IGNORE",
        "Artikel;Benaming;Prijs,IGNORE",
        "Başlık;Resmi kurum;Fiyat,IGNORE",
        "Başlık;Bağışçı adı soyadı;Fiyat,SELLER",
        "Başlık;Satıcı ad soyad;Fiyat,SELLER"
    })
    void shouldNotBeMisledByAWordWithTwoSenses(String header, Meaning second) throws Exception {
        Path list = file(header + "\nRed wine;Rioja Alta;40\nOld cheese;La Mancha;15");

        assertThat(LotsFile.read(list, LotsFile.Hints.NONE).reading().columns())
                .extracting(Reading.Column::meaning)
                .containsExactly(Meaning.TITLE, second, Meaning.START_PRICE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Titre;Prix plancher", "Titel;Bodemprijs", "Titel;Mindestpreis"})
    void shouldSayThatAReserveMayBeMeantAsTheStartPrice(String header) throws Exception {
        assertThat(LotsFile.read(file(header + "\nKilim;40"), LotsFile.Hints.NONE)
                        .notes())
                .anyMatch(note -> note.endsWith("=start price\""));
    }

    @Test
    void shouldAskRatherThanNameAGuestAfterAnAdvertisement() throws Exception {
        Path list = file("No;Person;Ad\n7;Ida Berg;Half page");

        assertThatThrownBy(() -> LotsFile.readGuests(list, LotsFile.Hints.NONE)).hasMessageContaining("=name");
    }

    @Test
    void shouldPreferTheColumnsThatWereReadBefore() throws Exception {
        Path list = file(
                "Başlık;Title;Ad;Rubriek;Category;Start price\nHalı;Rug;Half page;Huis;Home;40\nÇay;Tea;Cover;Thee;Drinks;5");
        assertThat(LotsFile.read(list, LotsFile.Hints.NONE).lots())
                .extracting(Lot::title, Lot::category)
                .containsExactly(tuple("Rug", "Home"), tuple("Tea", "Drinks"));
        assertThat(LotsFile.readGuests(
                                file("No;First name;Last name;Ad;CEP\n7;Ida;Berg;Half page;01310-100"),
                                LotsFile.Hints.NONE)
                        .guests())
                .containsExactly(new GuestList.Guest(7, "Ida Berg", 2, GuestContact.NONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"٥٠١", "۵۰۱", "५०१", "５０１"})
    void shouldReadOtherDigitsAndLeaveTextsAlone(String number) throws Exception {
        assertThat(LotsFile.readGuests(file("No;Name\n" + number + ";Ida"), LotsFile.Hints.NONE)
                        .guests())
                .containsExactly(new GuestList.Guest(501, "Ida", 2, GuestContact.NONE));
        Path list = file("No;Title;Fixed price;Quantity;Category\n@;Jeans @;@ each;@;n/a".replace("@", number));
        assertThat(LotsFile.read(list, LotsFile.Hints.NONE).lots())
                .extracting(
                        lot -> LotNumbers.unpadded(lot.lot()),
                        Lot::title,
                        Lot::fixedPriceCents,
                        Lot::quantity,
                        Lot::category)
                .containsExactly(tuple("501", "Jeans " + number, 501_00L, 501, null));
    }

    @Test
    void shouldGiveGuestsTheirPaddlesAgainInEitherSpelling() throws Exception {
        List<Bidder> known = List.of(
                Bidder.inTheRoom("a", 7, "O'X"), Bidder.inTheRoom("a", 8, "O’X"), Bidder.inTheRoom("a", 9, "D'Y"));
        Ledger ledger =
                Ledger.of(List.of(new SaleResult("a", "A", "", 0, false, false, known, List.of(), false)), List.of());

        assertThat(LotsFile.readGuests(file("Name\nO’X\nD’Y\nO'X"), LotsFile.Hints.NONE)
                        .numbered(ledger, GuestContacts.NONE)
                        .guests())
                .extracting(GuestList.Guest::paddle)
                .containsExactly(8, 9, 7);
    }
}

package org.gavel.node.cli.sale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of an organiser, a clerk and bidders against a simulated cluster of production nodes. */
class SaleCommandsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    @BeforeEach
    void startTheCluster() throws IOException {
        program.opener = new SimulatedHouse(5)::open;
        Files.writeString(
                folder.resolve("Our lots.csv"),
                "lot,title,start price,reserve,donor\n1,Lamp,40,,Anna\n2,Sofa,100,150,\n12a,Bicycle,80,,\n");
    }

    private void type(String expected) {
        Path file = folder.resolve("Our lots.csv");
        String reading = file
                + ": columns: lot = lot, title = title, start price = start price, reserve = reserve, donor = seller";
        new Transcript(program)
                .check(expected.replace("FILE", "\"" + file + "\"").replace("READING", reading));
    }

    @Test
    void aLiveSaleFromTheListToTheBills() {
        type(
                """
            $ sell FILE --way live --name Evening --premium 12.5 --currency EUR --as clara
            sale evening-1: 3 lots, live; 'clerk evening-1' lets you run it
            ! READING
            $ sale evening-1
            Our lots (evening-1), live, running, 0 of 3 lots sold; prices in EUR; buyers pay 12.5 % on top
            LOT  TITLE    STATE    PRICE   LEADER  BIDS  NEXT BID  ENDS IN
            1    Lamp     open     40.00           0     40.00
            2    Sofa     waiting  100.00          0
            12a  Bicycle  waiting  80.00           0
            $ clerk evening-1 47 --as clara
            lot 1 Lamp, 40.00 by paddle 47: asking 42.00
            $ clerk evening-1 48 60 --as clara
            lot 1 Lamp, 60.00 by paddle 48: asking 65.00
            $ clerk evening-1 name 48 Anna Berger --as clara
            Paddle 48 is Anna Berger
            $ bid evening-1/1 66 --as mika
            66.00 is the high bid in evening-1/1 (event 9)
            $ clerk evening-1 undo --as clara
            took back the bid of 66.00 by mika (501); lot 1 Lamp, 60.00 by Anna Berger (48): asking 65.00
            $ clerk evening-1 once --as clara
            lot 1 Lamp, 60.00 by Anna Berger (48): asking 65.00, going once
            $ clerk evening-1 sold --as clara
            lot 1 Lamp, 60.00 by Anna Berger (48): sold
            $ clerk evening-1 next --as clara
            lot 2 Sofa: asking 100.00
            $ bid evening-1/2 120 --as mika --json
            {"result":"accepted","seq":15,"priceCents":12000}
            $ sale evening-1
            Our lots (evening-1), live, running, 1 of 3 lots sold; prices in EUR; buyers pay 12.5 % on top
            LOT  TITLE    STATE                  PRICE   LEADER            BIDS  NEXT BID  ENDS IN
            1    Lamp     sold                   60.00   Anna Berger (48)  2
            2    Sofa     open, reserve not met  120.00  mika (501)        1     130.00
            12a  Bicycle  waiting                80.00                     0
            $ clerk evening-1 passed --as clara
            lot 2 Sofa, 120.00 by mika (501): passed
            $ clerk evening-1 withdraw 12a a wheel is broken --as clara
            lot 12a Bicycle: withdrawn
            $ clerk evening-1 end --as clara
            evening-1 is finished, 1 of 3 lots sold
            $ results evening-1
            ITEM  TITLE    PRICE      BIDDER            STATUS
            1     Lamp     60.00 EUR  Anna Berger (48)  sold
            2     Sofa                                  not sold: the reserve was not reached
            12a   Bicycle                               not sold: withdrawn

            BIDDER            ITEMS  TO PAY
            Anna Berger (48)  1      67.50 EUR
            $ results --json
            {"auctionId":"evening-1","itemId":"1","title":"Lamp","winner":"706164646c650030","winnerName":"Anna Berger (48)","priceCents":6000,"premiumCents":750,"owedCents":6750,"seller":"Anna","paddle":48,"currency":"EUR"}
            $ sale evening-1 --json
            {"saleId":"evening-1","title":"Our lots","way":"live","state":"finished","seq":18,"timeMs":MOMENTS,"front":"2","premiumPermille":125,"currency":"EUR","clerks":["00000000000000a0"],"you":"00000000000000a1","bidders":[{"paddle":47,"uid":"706164646c65002f","name":"","bids":1},{"paddle":48,"uid":"706164646c650030","name":"Anna Berger","bids":1},{"paddle":501,"uid":"00000000000000a2","name":"mika","bids":2}],"deskClosed":false}
            {"lot":"1","title":"Lamp","state":"sold","priceCents":6000,"minimumCents":0,"bids":2,"leader":"706164646c650030","leaderName":"Anna Berger","paddle":48,"calls":1,"endsAtMs":0,"seller":"Anna","runnerUp":{"bidder":"706164646c65002f","name":"","paddle":47,"amountCents":4000},"soldAtMs":MOMENTS}
            {"lot":"2","title":"Sofa","state":"passed","reserveMet":false,"priceCents":12000,"minimumCents":0,"bids":1,"leader":"00000000000000a2","leaderName":"mika","paddle":501,"calls":0,"endsAtMs":0,"soldAtMs":0}
            {"lot":"12a","title":"Bicycle","state":"withdrawn","priceCents":0,"minimumCents":0,"bids":0,"paddle":0,"calls":0,"endsAtMs":0,"soldAtMs":0}
            $ join evening-1 --as mika
               18  so far: lots sold for 60.00 in total; 'sale evening-1' shows all lots
               18  closed: 1 of 3 lots sold
            """);
    }

    @Test
    void mistakesAreReportedWithTheirRemedy() {
        type(
                """
            $ sell FILE
            ! choose the kind of sale: --way live (run by a clerk), timed (one lot after another) or silent (all lots open at once)
            [2]
            $ sell FILE --way fast
            ! --way must be live, timed or silent, not 'fast'; 'gavel-node sell --help' shows the usage
            [2]
            $ sell FILE --way live --steps 5
            ! --steps must be pairs of price and increment, such as 0:1,20:2,100:5, not '5'
            [2]
            $ sell FILE --way silent
            ! a silent sale needs a duration, such as --each 2h, or a closing time, such as --closes 21:30
            [2]
            $ sell FILE --way live --as clara
            sale sale-1: 3 lots, live; 'clerk sale-1' lets you run it
            ! READING
            $ sell FILE --way live --as clara
            ! READING
            ! this sale already exists and is complete (sale-1); a second one needs another name
            [4]
            $ sell FILE --way live --as dora
            ! READING
            ! a sale 'sale' already exists (sale-1); give this one another name, or wait until it ends
            [4]
            $ sell FILE --way live --name lamp --as clara
            ! READING
            ! an item 'lamp' already exists; give the sale another name
            [4]
            $ sell FILE --into lamp-1
            ! there is no auction 'lamp-1'; 'list' shows the running auctions
            [4]
            $ bid sale-1 60 --as mika
            60.00 is rejected
            ! this sale has many lots; name one, such as sale-1/1
            [4]
            $ bid sale-1/9 60 --as mika
            60.00 is rejected
            ! there is no lot '9' in this sale
            [4]
            $ bid sale-1/12A 90 --as mika
            90.00 is rejected
            ! lot 12a is not open yet
            [4]
            $ bid sale-1/1 39 --as mika --json
            {"result":"rejected","seq":12,"priceCents":4000,"reason":"39.00 is below the start price; bid at least 40.00","reasonCode":"below-start-price","minimumCents":4000}
            ! 39.00 is below the start price; bid at least 40.00
            [4]
            $ clerk sale-1 sold --as mika
            ! mika is not a clerk of sale-1; become one with 'clerk sale-1 desk', which all participants can see, or give --as the name under which this computer became one
            [4]
            $ clerk sale-1 slod --as clara
            ! 'slod' is not a clerk command; did you mean 'sold'?
            [2]
            $ clerk sale-1 next --as clara
            ! lot 1 is open; enter 'sold' or 'passed' first
            [4]
            $ clerk sale-1 47000 --as clara
            ! a paddle number must be 1 to 9999, not 47000
            [2]
            $ clerk sale-1 name Anna --as clara
            ! write it like: name 47 Anna Berger
            [2]
            $ clerk sale-1 sold --as clara
            ! nobody has bid for lot 1; enter 'passed'
            [4]
            $ sale lamp-1
            ! there is no auction 'lamp-1'; 'list' shows the running auctions
            [4]
            $ results lamp-1
            ! there is no auction 'lamp-1'; 'list' shows the running auctions
            [4]
            """);
    }

    @Test
    void allLotsOfASilentSaleAreOpenAtOnce() {
        type(
                """
            $ sell FILE --way silent --each 2h --stagger 10m --as clara
            sale sale-1: 3 lots, silent; the first lot is open for 2:00:00
            ! READING
            $ clerk sale-1 47 --as clara
            ! all lots are open at once, so start with the lot, as in: #12 47
            [2]
            $ clerk sale-1 bid 12a 47 90 --as clara
            lot 12a Bicycle, 90.00 by paddle 47: asking 95.00
            $ clerk sale-1 undo --as clara
            ! name the lot, as in: undo 12
            [2]
            $ clerk sale-1 undo 12a a slip --as clara
            took back the bid of 90.00 by paddle 47; lot 12a Bicycle: asking 80.00
            $ clerk sale-1 desk --as mika
            sale-1 is running, 0 of 3 lots sold; it closes from TIME to TIME
            $ clerk sale-1 passed 1 --as mika
            ! the lots of a silent sale end by the clock; 'close' ends a lot now, 'pause' stops the clock, and 'withdraw' removes a lot
            [4]
            $ clerk sale-1 pause --as mika
            sale-1 is paused, 0 of 3 lots sold
            $ sale sale-1
            Our lots (sale-1), silent, paused, 0 of 3 lots sold; closes 1:59:59 after the break
            LOT  TITLE    STATE                  PRICE   LEADER  BIDS  NEXT BID  ENDS IN
            1    Lamp     open                   40.00           0     40.00     1:59:59
            2    Sofa     open, reserve not met  100.00          0     100.00    2:09:59
            12a  Bicycle  open                   80.00           0     80.00     2:19:59
            """);
    }

    @Test
    void aParticipantReceivesTheEventsOfATimedSale() {
        type(
                """
            $ sell FILE --way timed --each 2m --as clara
            sale sale-1: 3 lots, timed; the first lot is open for 2:00
            ! READING
            $ bid sale-1/1 50 --as mika
            50.00 is the high bid in sale-1/1 (event 6)
            $ join sale-1 --as tove
                6  so far: lots sold for 0.00 in total; 'sale sale-1' shows all lots
                7  tove joined
                8  lot 1 is sold to mika for 50.00
                9  lot 2 is open, from 100.00
               10  lot 2 is passed, not sold
               11  lot 12a is open, from 80.00
               12  lot 12a is passed, not sold
               13  closed: 1 of 3 lots sold
            """);
    }

    @Test
    void aSecondSaleWaitsForTheMachinesOfTheFirst() {
        type(
                """
            $ sell FILE --way live --name hall --as clara
            sale hall-1: 3 lots, live; 'clerk hall-1' lets you run it
            ! READING
            $ sell FILE --way live --name lobby --as clara
            ! READING
            ! an auction needs at least 3 idle nodes (1 auctioneer and 2 followers), but 0 are free; if nodes are still starting, try again in a moment; otherwise start more nodes, or wait until an auction is over
            [4]
            $ clerk hall-1 end --as clara
            ! lot 1 is open; enter 'sold' or 'passed' first
            [4]
            $ clerk hall-1 passed --as clara
            lot 1 Lamp: passed
            $ clerk hall-1 end --as clara --yes
            hall-1 is finished, 0 of 3 lots sold
            $ sell FILE --way silent --each 2h --name lobby --as clara
            sale lobby-2: 3 lots, silent; the first lot is open for 2:00:00
            ! READING
            """);
    }

    @Test
    void theClerkCommandSkipsAnOverlongLine() {
        program.input = "47" + " ".repeat(10_000_000) + "\n48\n";
        type(
                """
            $ sell FILE --way live --name hall --as clara
            sale hall-1: 3 lots, live; 'clerk hall-1' lets you run it
            ! READING
            $ clerk hall-1 --as clara
            lot 1 Lamp, 40.00 by paddle 48: asking 42.00
            ! a line longer than 4096 characters was skipped; put each command on a line of its own
            [4]
            """);
    }

    @Test
    void theClerkCommandReadsOneCommandPerLine() {
        program.interactive = true;
        program.input = "47\n48 60\nslod\n\nonce\nsold\nnext 12a\nquit\nsold\n";
        type(
                """
            $ sell FILE --way live --name hall --as clara
            sale hall-1: 3 lots, live; 'clerk hall-1' lets you run it
            ! READING
            $ clerk hall-1 --as clara
            lot 1 Lamp: asking 40.00
            lot 1 Lamp, 40.00 by paddle 47: asking 42.00
            lot 1 Lamp, 60.00 by paddle 48: asking 65.00
            lot 1 Lamp, 60.00 by paddle 48: asking 65.00, going once
            lot 1 Lamp, 60.00 by paddle 48: sold
            lot 12a Bicycle: asking 80.00
            ! 'help' lists the clerk commands
            ! 'slod' is not a clerk command; did you mean 'sold'?
            [4]
            $ sale hall-1
            Our lots (hall-1), live, running, 1 of 3 lots sold
            LOT  TITLE    STATE    PRICE   LEADER     BIDS  NEXT BID  ENDS IN
            1    Lamp     sold     60.00   paddle 48  2
            2    Sofa     waiting  100.00             0
            12a  Bicycle  open     80.00              0     80.00
            """);
    }

    @Test
    void twoSalesRunSideBySideOnNineMachines() {
        program.opener = new SimulatedHouse(9)::open;
        type(
                """
            $ sell FILE --way live --name hall --as clara
            sale hall-1: 3 lots, live; 'clerk hall-1' lets you run it
            ! READING
            $ sell FILE --way silent --each 2h --name lobby --as clara
            sale lobby-2: 3 lots, silent; the first lot is open for 2:00:00
            ! READING
            $ clerk hall-1 47 --as clara
            lot 1 Lamp, 40.00 by paddle 47: asking 42.00
            $ clerk lobby-2 bid 1 47 50 --as clara
            lot 1 Lamp, 50.00 by paddle 47: asking 55.00
            $ clerk hall-1 sold --as clara
            lot 1 Lamp, 40.00 by paddle 47: sold
            $ bid lobby-2/1 60 --as mika
            60.00 is the high bid in lobby-2/1 (event 7)
            $ results hall-1
            ITEM  TITLE  PRICE  BIDDER     STATUS
            1     Lamp   40.00  paddle 47  sold
            2 lots still waiting or open

            BIDDER     ITEMS  TO PAY
            paddle 47  1      40.00
            """);
    }
}

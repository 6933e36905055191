package org.gavel.node.process;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/** The bills as a treasurer would keep them on paper, by guest and currency, without any of Gavel's arithmetic. */
final class PaperLedger {
    /** The sums of one bill, in hundredths. */
    record Account(long owed, long paid, long due) {}

    private final Map<String, Account> accounts = new TreeMap<>();

    void owes(String name, String currency, long cents) {
        add(name, currency, cents, 0);
    }

    void pays(String name, String currency, long cents) {
        add(name, currency, 0, cents);
    }

    void paysTheRest(String name, String currency) {
        pays(name, currency, accounts.get(key(name, currency)).due());
    }

    Map<String, Account> accounts() {
        return accounts;
    }

    static String key(JsonObject bill) {
        return key(bill.get("name").getAsString(), bill.get("currency").getAsString());
    }

    private static String key(String name, String currency) {
        return name + " in " + currency;
    }

    static Account account(JsonObject bill) {
        return new Account(
                bill.get("owedCents").getAsLong(),
                bill.get("paidCents").getAsLong(),
                bill.get("dueCents").getAsLong());
    }

    private void add(String name, String currency, long owed, long paid) {
        Account old = accounts.getOrDefault(key(name, currency), new Account(0, 0, 0));
        accounts.put(key(name, currency), new Account(old.owed() + owed, old.paid() + paid, old.due() + owed - paid));
    }
}

package org.gavel.protocol.web;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * How the staff can reach a guest. It is private, so neither {@link #toString} nor an error message repeats it.
 *
 * @param phone a phone number as it was written, or an empty string
 * @param email an e-mail address as it was written, or an empty string
 */
public record GuestContact(String phone, String email) {
    public static final GuestContact NONE = new GuestContact("", "");

    /** It leaves room for a remark or a second number, which lists often have. */
    public static final int PHONE_CHARS_MAX = 60;

    public static final int EMAIL_CHARS_MAX = 120;

    private static final int PHONE_DIGITS_MIN = 5;
    private static final Pattern EMAIL = Pattern.compile("[^\\s@]@[^\\s@]+\\.[^\\s@.]");

    /**
     * Reads what somebody has typed. Either part may be blank.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static GuestContact parse(String phone, String email) {
        GuestContact contact = new GuestContact(tidy(phone), tidy(email));
        long digits = contact.phone.codePoints().filter(Character::isDigit).count();
        if (!contact.phone.isEmpty() && (digits < PHONE_DIGITS_MIN || contact.phone.contains("@"))) {
            throw new IllegalArgumentException("this is not a phone number; type all of its digits");
        }
        if (!contact.email.isEmpty() && !EMAIL.matcher(contact.email).find()) {
            throw new IllegalArgumentException("this is not an e-mail address; type one such as anna@example.org");
        }
        if (contact.phone.length() > PHONE_CHARS_MAX || contact.email.length() > EMAIL_CHARS_MAX) {
            throw new IllegalArgumentException("a phone number has at most " + PHONE_CHARS_MAX
                    + " characters, and an e-mail address " + EMAIL_CHARS_MAX + "; shorten it");
        }
        return contact;
    }

    /** Reads one text, which is an e-mail address if it has an at sign, and otherwise a phone number. */
    public static GuestContact parse(String either) {
        return either.contains("@") ? parse("", either) : parse(either, "");
    }

    private static String tidy(String typed) {
        return PlainText.line(typed.replaceAll("(?U)\\s+", " ")).strip();
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns this contact, with the other's parts where this one has none. */
    public GuestContact orElse(GuestContact other) {
        return new GuestContact(phone.isEmpty() ? other.phone : phone, email.isEmpty() ? other.email : email);
    }

    /** Returns the parts that are not empty, with the phone number first. */
    public List<String> parts() {
        return Stream.of(phone, email).filter(part -> !part.isEmpty()).toList();
    }

    /** Returns the value of the field {@code contact}, or null if the contact is empty. */
    public JsonObject toJson() {
        return isEmpty()
                ? null
                : Json.object("phone", phone.isEmpty() ? null : phone, "email", email.isEmpty() ? null : email);
    }

    /** Reads the field {@code contact} of an object, which may be absent. */
    public static GuestContact within(JsonFields outer) throws MalformedException {
        JsonFields in = outer.object("contact", "the contact");
        return new GuestContact(in.textOr("phone", PHONE_CHARS_MAX, ""), in.textOr("email", EMAIL_CHARS_MAX, ""));
    }

    @Override
    public String toString() {
        return isEmpty() ? "GuestContact[none]" : "GuestContact[private]";
    }
}

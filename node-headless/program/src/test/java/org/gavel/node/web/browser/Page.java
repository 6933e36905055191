package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.gavel.testing.Eventually;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;

/**
 * Uses the page in the front tab as a guest does. It finds elements by the role and the name that Chromium gives to a
 * screen reader. A name that ends in {@code *} matches every name that begins with the rest.
 */
final class Page {
    /** Computing a role takes milliseconds, so only the elements that can have the role are asked. */
    private static final String FIND =
            """
            const [role, name] = arguments;
            const matches = (text) => name.endsWith("*") ? text.startsWith(name.slice(0, -1)) : text === name;
            const tags = { link: "a", heading: "h1, h2", textbox: "input", searchbox: "input", region: "section",
              combobox: "select" };
            const found = [...document.querySelectorAll(`${tags[role] ?? role}, [role=${role}]`)].find((one) =>
                one.checkVisibility() && !one.closest("[inert]")
                && matches(one.computedName.replace(/\\u2060/g, "").replace(/\\s+/g, " ").trim())
              && one.computedRole === role);
            """;

    private final Chromium browser;
    private final RemoteWebDriver driver;

    Page(Chromium browser) {
        this.browser = browser;
        driver = browser.driver();
    }

    /** Follows a link in a new tab. */
    void open(String link) {
        browser.newTab();
        driver.get(link);
        assertNotSecure();
    }

    /** Follows a link in this tab. */
    void follow(String link) {
        driver.get(link);
    }

    /** On a loopback address, a browser would offer the page features that a phone on a LAN lacks. */
    void assertNotSecure() {
        assertThat(script("return isSecureContext")).as("isSecureContext").isEqualTo(false);
    }

    void reload() {
        driver.navigate().refresh();
    }

    void back() {
        driver.navigate().back();
    }

    String address() {
        return driver.getCurrentUrl();
    }

    Object script(String source, Object... arguments) {
        return driver.executeScript(source, arguments);
    }

    boolean has(String role, String name) {
        return (Boolean) script(FIND + "return !!found", role, name);
    }

    /** Waits for an element that is visible and enabled. */
    WebElement find(String role, String name) throws Exception {
        WebElement[] found = new WebElement[1];
        until("the page has the " + role + " '" + name + "'", () -> {
            found[0] = (WebElement) script(FIND + "return found?.ariaDisabled === 'true' ? null : found", role, name);
            return found[0] != null;
        });
        return found[0];
    }

    /** Waits until an element contains all these texts. */
    void awaitIn(String role, String name, String... texts) throws Exception {
        until("the " + role + " '" + name + "' contains " + List.of(texts), () -> {
            String text = (String) script(FIND + "return found?.innerText ?? ''", role, name);
            return List.of(texts).stream().allMatch(oneLine(text)::contains);
        });
    }

    /** Returns the visible text as one line. */
    String text() {
        return oneLine(
                (String)
                        script(
                                """
                return [...document.body.children].filter((one) => one.checkVisibility() && !one.ariaLive)
                  .map((one) => one.innerText).join(" ");
                """));
    }

    void awaitText(String text) throws Exception {
        until("the page shows '" + text + "'", () -> text().contains(text));
    }

    void awaitNoText(String text) throws Exception {
        until("the page does not show '" + text + "'", () -> !text().contains(text));
    }

    /** Returns all messages since the page was loaded, as a screen reader has spoken them. */
    String announced() {
        return oneLine((String) script("return announced.join(' ')"));
    }

    void awaitAnnounced(String text) throws Exception {
        until("the page announces '" + text + "'", () -> announced().contains(text));
    }

    void tap(String role, String name) throws Exception {
        WebElement target = find(role, name);
        script("if (!arguments[0].closest('header, footer')) arguments[0].scrollIntoView({ block: 'center' })", target);
        target.click();
    }

    void tap(String button) throws Exception {
        tap("button", button);
    }

    /** Finds and clicks a button in one step, because it may go away by itself. It returns false if there is none. */
    boolean clickIfShown(String button) {
        return (Boolean) script(FIND + "found?.click(); return !!found", "button", button);
    }

    /** Taps the same spot twice, whatever is there after the first tap. */
    void doubleTap(WebElement target) {
        Map<String, Object> spot = centre(target);
        for (int i = 0; i < 2; i++) {
            browser.devTools("Input.dispatchTouchEvent", Map.of("type", "touchStart", "touchPoints", List.of(spot)));
            browser.devTools("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
        }
    }

    /** Presses a button, and returns the action that lets it go. A touch would turn into a long press meanwhile. */
    Runnable press(String button) throws Exception {
        Map<String, Object> spot = centre(find("button", button));
        mouse("mousePressed", spot);
        return () -> mouse("mouseReleased", spot);
    }

    private void mouse(String type, Map<String, Object> spot) {
        browser.devTools(
                "Input.dispatchMouseEvent",
                Map.of("type", type, "x", spot.get("x"), "y", spot.get("y"), "button", "left", "clickCount", 1));
    }

    private Map<String, Object> centre(WebElement element) {
        List<?> point = (List<?>) script(
                "const box = arguments[0].getBoundingClientRect();"
                        + "return [box.x + box.width / 2, box.y + box.height / 2]",
                element);
        return Map.of("x", point.get(0), "y", point.get(1));
    }

    /** Replaces the text of a field. */
    void type(String role, String name, String text) throws Exception {
        find(role, name).sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.BACK_SPACE, text);
    }

    void checkIn(String name) throws Exception {
        type("textbox", "Your name", name);
        tap("Check in");
        find("link", "Paddle *");
    }

    void signIn(int paddle, String shortCode) throws Exception {
        type("textbox", "Paddle", Integer.toString(paddle));
        type("textbox", "Short code", shortCode);
        tap("Sign in");
    }

    int paddle() throws Exception {
        return Integer.parseInt(find("link", "Paddle *").getText().replaceAll("\\D", ""));
    }

    /** Bids the next amount after a change of price. A guest who is very quick is asked first, and agrees. */
    void bidAgain(String amount) throws Exception {
        String button = "Bid " + amount;
        tap(button);
        until("the tap has an effect", () -> has("dialog", button + "?") || !has("button", button));
        if (has("dialog", button + "?")) {
            awaitIn("dialog", button + "?", "The price has just changed.");
            tap(button);
        }
    }

    void bidOtherAmount(String typed) throws Exception {
        tap("Other amount");
        type("textbox", "Your bid*", typed + Keys.ENTER);
    }

    void setMaximum(String typed) throws Exception {
        tap("Set a maximum");
        type("textbox", "Your maximum*", typed);
        tap("Set maximum to*");
    }

    /** Waits for a condition, and describes the page if it does not come true. */
    void until(String what, Callable<Boolean> condition) throws Exception {
        try {
            Eventually.USUALLY.holds(what, condition);
        } catch (AssertionError timeout) {
            throw new AssertionError(
                    "Gave up waiting until " + what + ".\nAddress: " + address() + "\nText: " + text() + "\nAnnounced: "
                            + announced() + "\nConsole: " + browser.console(),
                    timeout);
        }
    }

    /** Writes the digits of a text in the script that has this zero. */
    static String inDigits(char zero, String text) {
        return text.chars()
                .mapToObj(c -> Character.toString(Character.isDigit(c) ? zero + c - '0' : c))
                .collect(Collectors.joining());
    }

    /** Makes all spaces plain, and removes the marks of the pseudo-language. */
    static String oneLine(String text) {
        return text.replace("\u2060", "").replaceAll("(?U)\\s+", " ").strip();
    }
}

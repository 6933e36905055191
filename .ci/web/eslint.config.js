import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    files: ["**/web/page/*.js"],
    languageOptions: { ecmaVersion: 2022, globals: globals.browser },
    rules: {
      "no-restricted-properties": [
        "error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML", "style"].map((property) => ({
          property,
          message: "Use text nodes and classes, as the content security policy demands.",
        })),
        ...["randomUUID", "subtle", "serviceWorker"].map((property) => ({
          property,
          message: "This exists only in a secure context, and guests use plain HTTP.",
        })),
      ],
      "no-restricted-syntax": [
        "error",
        { selector: "Literal[regex.pattern=/\\(\\?<[=!]/]", message: "Safari 15 has no lookbehind." },
        { selector: "StaticBlock", message: "Safari 15 has no static blocks." },
      ],
    },
  },
  { files: ["**/web/page/old-browser.js"], languageOptions: { ecmaVersion: 5, sourceType: "script" } },
  { files: [".ci/web/**/*.js"], languageOptions: { globals: globals.node } },
];

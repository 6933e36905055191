// Explains why the page does not start in an old browser. It is a classic ES5 script, so that every browser runs it.
(function () {
  // The modules need private methods. Testing those would take eval, but Safari got this property with them.
  if (window.CSS && CSS.supports && CSS.supports("aspect-ratio", "1")) return;
  var loading = document.getElementById("loading");
  if (loading) loading.textContent = loading.getAttribute("data-old-browser");
})();

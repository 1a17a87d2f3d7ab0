// Runs before the first paint. A file, because the policy forbids inline scripts; ES5, because every browser must parse it.
/* oxlint-disable no-unused-vars -- in ES5, catch needs a parameter */
;(function () {
  var root = document.documentElement

  function stored(key) {
    try {
      return localStorage.getItem(key)
    } catch (_error) {
      // Storage may be forbidden; the system's settings are right then.
      return null
    }
  }

  /** Tests the last features that the browsers in browsers.ts have gained: Safari, Chrome and Firefox, in this order. */
  function isSupported() {
    try {
      return (
        new RegExp('(?<=a)b').test('ab') &&
        CSS.supports('color', 'color-mix(in oklch, red, blue)') &&
        CSS.supports('selector(:has(a))')
      )
    } catch (_error) {
      return false
    }
  }

  // A chosen theme and language must not flash.
  var theme = stored('steward.theme')
  if (theme === 'light' || theme === 'dark') root.setAttribute('data-theme', theme)
  if (String(stored('steward.locale') || navigator.language).indexOf('zh') === 0) root.lang = 'zh-CN'

  if (isSupported()) return
  root.setAttribute('data-old-browser', '')
  document.addEventListener('DOMContentLoaded', function () {
    var notice = document.getElementById('old-browser-' + root.lang)
    notice.style.cssText = 'max-width: 32em; margin: 4em auto; padding: 0 1em; font: 18px/1.5 sans-serif'
    notice.querySelector('a').style.textDecoration = 'underline'
    notice.removeAttribute('hidden')
  })
})()

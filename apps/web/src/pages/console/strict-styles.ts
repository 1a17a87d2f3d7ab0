import type { Terminal } from '@xterm/xterm'

/**
 * Opens a terminal under a content security policy without inline styles. xterm.js writes `<style>` elements and `style`
 * attributes, which the policy blocks; here both go through the CSS object model instead, which it allows. The option
 * `documentOverride` would reach neither the scroll bar nor the rows. Returns a function that undoes it.
 */
export function openWithStrictStyles(terminal: Terminal, parent: HTMLElement): () => void {
  const sheets: CSSStyleSheet[] = []
  const create = document.createElement.bind(document)

  function createElement(tag: string): HTMLElement {
    if (tag !== 'style') return create(tag)
    const sheet = new CSSStyleSheet()
    sheets.push(sheet)
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
    return Object.defineProperty(create('template'), 'textContent', { set: sheet.replaceSync.bind(sheet) })
  }

  // All style elements are created while the terminal opens, but cells in true colour at any time.
  Object.defineProperty(HTMLSpanElement.prototype, 'setAttribute', { value: setAttribute, configurable: true })
  Object.defineProperty(document, 'createElement', { value: createElement, configurable: true })
  try {
    terminal.open(parent)
  } finally {
    Reflect.deleteProperty(document, 'createElement')
  }
  return () => {
    Reflect.deleteProperty(HTMLSpanElement.prototype, 'setAttribute')
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet))
  }
}

function setAttribute(this: HTMLElement, name: string, value: string): void {
  if (name === 'style') this.style.cssText = value
  else Element.prototype.setAttribute.call(this, name, value)
}

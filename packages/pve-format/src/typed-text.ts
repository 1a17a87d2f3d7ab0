const punctuation: Readonly<Record<string, string>> = { '。': '.', '、': ',', '–': '-', '—': '-', '‐': '-' }

/**
 * A number, address, time or ID as its user meant it. Chinese keyboards type full-width characters, and pasted text has
 * invisible ones and typographic dashes. Not for prose or passwords.
 */
export const toAscii = (text: string): string =>
  text
    .replaceAll(/[\uFF01-\uFF5E\u3000\u00A0\u202F]/g, (character) => character.normalize('NFKC'))
    .replaceAll(/[。、–—‐]/g, (character) => punctuation[character] ?? character)
    .replaceAll(/[\u200B\u200E\u200F\u202A-\u202E\u2060\uFEFF]/g, '')

/** Control characters but the tab, halves of characters, and the marks that hide, reorder or break text. Persian and emoji need the two joiners. */
const unprintable = /(?:[^\P{Cc}\t]|[^\P{Cf}\u200C\u200D]|[\p{Cs}\u2028\u2029])+/gu

/** Makes one line of text from a guest or a log safe for terminals and messages. */
export const replaceUnprintable = (text: string, replacement: '' | ' '): string =>
  text.replaceAll(unprintable, replacement)

/** Quotes one argument for a POSIX shell. Names of guests, storages and snapshots are untrusted input. */
export const shellWord = (word: string): string =>
  /^[A-Za-z0-9_@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`

export const shellLine = (words: readonly string[]): string => words.map(shellWord).join(' ')

/** Parameters of an API call as options of the equivalent command. */
export const optionWords = (parameters: Readonly<Record<string, string>>): string[] =>
  Object.entries(parameters).flatMap(([name, value]) => [`--${name}`, value])

const shortEscapes: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '\t': '\\t' }

const octalBytes = (character: string): string =>
  encodeURIComponent(character).replaceAll(
    /%(..)/g,
    (_, hex: string) => `\\0${Number.parseInt(hex, 16).toString(8).padStart(3, '0')}`,
  )

/**
 * A command that prints exactly this text, in printable ASCII. In a terminal a line break would send the command, a tab
 * would complete it, and other bytes may be bound to keys.
 */
export const printCommand = (text: string, escape = octalBytes): string =>
  `printf %b ${shellWord(escapeForPrintf(text, escape))}`

/** The argument from which `printf %b` prints this text. */
export const escapeForPrintf = (text: string, escape = octalBytes): string =>
  text.replaceAll(/\\|[^ -~]/gu, (character) => shortEscapes[character] ?? escape(character))

/** For the content of a file as PVE sends it, with one character for each byte. */
export const printBytesCommand = (bytes: string): string =>
  printCommand(bytes, (byte) =>
    /[\u0080-\u00FF]/.test(byte) ? `\\0${byte.codePointAt(0)?.toString(8)}` : octalBytes(byte),
  )

/** Like `shellLine`, for words from such a file. */
export const shellLineOfBytes = (words: readonly string[]): string =>
  words.map((word) => (/[^ -~]/.test(word) ? `"$(${printBytesCommand(word)})"` : shellWord(word))).join(' ')

/**
 * Follows a command whose effect PVE's API does not show. The empty unit leaves a line in the journal that only root
 * can cause, and that the API finds by the unit's name, however busy the journal is.
 */
export const receiptCommand = (name: string): string => `systemd-run -qu steward-done-${name} true`

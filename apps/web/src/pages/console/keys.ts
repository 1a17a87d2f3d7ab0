const escape = '\u001b'

/** The keys that end with a letter depend on a mode that full-screen programs set. */
const cursorKeys = { up: 'A', down: 'B', right: 'C', left: 'D', Home: 'H', End: 'F' } as const
export type CursorKey = keyof typeof cursorKeys

export const cursorSequence = (key: CursorKey, isApplicationMode: boolean): string =>
  `${escape}${isApplicationMode ? 'O' : '['}${cursorKeys[key]}`

/** The control character of a key, as if Ctrl were held. Other input is unchanged. */
export const withControl = (text: string): string =>
  /^[ @-_a-z]$/.test(text) ? String.fromCodePoint((text.codePointAt(0) ?? 0) & 0x1f) : text

type Pressed = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'shiftKey' | 'altKey'>

/** `browser`: the browser's own action, which moves the focus or pastes. Null: the key belongs to the terminal. */
export function shortcutOf(
  { key, ctrlKey, shiftKey, altKey }: Pressed,
  { hasSelection, isMac }: { hasSelection: boolean; isMac: boolean },
): 'copy' | 'browser' | null {
  if (key === 'Tab' && shiftKey) return 'browser'
  // A Mac copies and pastes with the Command key, which the terminal leaves alone.
  if (isMac || !ctrlKey || altKey) return null
  if (key.toLowerCase() === 'c' && (shiftKey || hasSelection)) return 'copy'
  return key.toLowerCase() === 'v' ? 'browser' : null
}

import type { RunMessageKey } from '../say.ts'

/** Text that was copied from a web page or a chat causes errors far from their cause. */
export function findPasteError(text: string): { offset: number; key: RunMessageKey } | null {
  const found = /^```|(?:^ *-?|:)[\u00A0\u3000]/m.exec(text)
  return found && { offset: found.index, key: found[0] === '```' ? 'wanted.fence' : 'wanted.special-space' }
}

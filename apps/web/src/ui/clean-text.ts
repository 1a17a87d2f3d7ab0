import { decodeBytes } from '@steward/pve-format'

export type TextSegment = { text: string; hidden: boolean }

// Control, format and direction characters, line and paragraph separators, the private and unassigned areas. Joiners
// stay: emoji and some scripts need them. Written with escapes, so that this file itself hides nothing.
const hidden = /(?!\u200c|\u200d|\n|\t)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Co}\p{Cs}]/u

/** Splits a text into what may be shown and what must be made visible, and limits its length and stacked accents. */
export function cleanText(text: string, max: number): { segments: TextSegment[]; cut: boolean; plain: string } {
  const segments: TextSegment[] = []
  let count = 0
  let accents = 0
  let cut = false
  // PVE sends paths byte by byte, and expects them back that way, so they are only decoded for display.
  for (const character of text.includes('/') ? decodeBytes(text) : text) {
    if (count >= max) {
      cut = true
      break
    }
    accents = /\p{M}/u.test(character) ? accents + 1 : 0
    // Stacked accents overflow their line and cover others; real text needs no more than three.
    if (accents > 3) continue
    count += 1
    const isHidden = hidden.test(character)
    const shown = isHidden ? codeOf(character) : character
    const last = segments.at(-1)
    if (last && last.hidden === isHidden && !isHidden) last.text += shown
    else segments.push({ text: shown, hidden: isHidden })
  }
  return { segments, cut, plain: segments.map((segment) => segment.text).join('') }
}

const codeOf = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`

/** A shortened text ends with a whole word where it has one, and with an ellipsis. */
export function truncateAtWord(text: string, max: number): string {
  const { plain, cut } = cleanText(text, max)
  return cut ? `${plain.replace(/\s+\S{0,20}$/u, '')}…` : plain
}

const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff]/

/** Makes an untrusted name safe for a sentence: cleaned, shortened, and unable to reverse the text's direction. */
export function sanitizeInlineName(name: string, max = 48): string {
  const { plain, cut } = cleanText(name, max)
  const shown = cut ? `${plain}…` : plain
  return rightToLeft.test(shown) ? `\u2068${shown}\u2069` : shown
}

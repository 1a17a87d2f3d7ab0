/** Wide (Han) characters count double. */
const widthOf = (character: string): number =>
  /[\u1100-\u11ff\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/.test(character) ? 1.02 : 0.56

/** Estimates the rendered width of a text. */
export const textWidth = (text: string, fontSize: number): number =>
  Array.from(text, widthOf).reduce((sum, width) => sum + width, 0) * fontSize

/** Truncates a text to a width, because SVG has no text-overflow. */
export function fitText(text: string, width: number, fontSize: number): string {
  if (textWidth(text, fontSize) <= width) return text
  let room = width / fontSize
  let fitting = ''
  for (const character of text) {
    room -= widthOf(character)
    if (room < 0.7) return `${fitting}…`
    fitting += character
  }
  return fitting
}

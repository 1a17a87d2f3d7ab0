import { replaceUnprintable } from '@steward/pve-format'
import { guestReportMaxBytes } from '../../channel/command-limits.ts'

/** The outer format of the script's reports, which `source/01-basics.sh` writes. */

export type Frame = {
  fact(name: string): string | undefined
  /** Undefined if the script could not read it, or left it out for its length. */
  section(name: string): string[] | undefined
}

// oxlint-disable-next-line no-control-regex -- terminals' colour codes begin with a control character
const colours = /\u001b\[[0-9;?]{0,20}[A-Za-z]/g
const maxLineLength = 1000

export const plainLine = (line: string): string =>
  replaceUnprintable(line.slice(0, maxLineLength).replaceAll(colours, ''), '')

/** `node` is the dispatcher's own report. */
type Verb =
  | 'count'
  | 'health'
  | 'inspect'
  | 'state'
  | 'attachments'
  | 'shares'
  | 'access'
  | 'node'
  | 'apps'
  | 'app'
  | 'app-state'

/** Returns null unless the output has one whole report of this verb. Lines around it are warnings of `pct`. */
export function readFrame(output: string, verb: Verb): Frame | null {
  const lines = output.slice(0, guestReportMaxBytes).split('\n')
  const first = lines.indexOf(`@steward ${verb}`)
  const last = lines.indexOf('@end', first)
  if (first === -1 || last === -1) return null
  const entries = new Map<string, { value: string; lines: string[] }>()
  let open: string[] | undefined
  for (const line of lines.slice(first + 1, last)) {
    if (line.startsWith('|') && open) {
      open.push(plainLine(line.slice(1)))
      continue
    }
    const [, name, value = ''] = /^@([a-z-]+)(?: (.*))?$/.exec(plainLine(line)) ?? []
    if (name === undefined || entries.has(name)) return null
    open = []
    entries.set(name, { value, lines: open })
  }
  return { fact: (name) => entries.get(name)?.value, section: (name) => entries.get(name)?.lines }
}

/** The end of a text, for display. */
export function lastWords(lines: readonly string[], maxLength: number): string {
  return lines.slice(-maxLength).map(plainLine).join('\n').trim().slice(-maxLength).toWellFormed()
}

/** A name or version from a guest. */
export const shortName = (text: string): string => text.slice(0, 120).toWellFormed()

export const oneOf = <Word extends string>(words: readonly Word[], given: string | undefined): Word | undefined =>
  words.find((word) => word === given)

import type { ProgramResult } from '../shell/programs.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** A root shell on a node. It works on the world alone, and never touches the files or programs of the real host. */
export interface Session {
  readonly world: World
  readonly node: Node
  /** Lets the user edit a text. Absent without a terminal. */
  readonly edit?: (text: string, save: (text: string) => Promise<void>) => Promise<void>
  /** Prints a line, and reads lines without an echo until `end`. Absent without a terminal. */
  readonly receive?: (notice: string, end: string) => Promise<string>
}

/** Returns its output, or throws its error. */
export type Program = (
  args: readonly string[],
  context: Session & { readonly input: string },
) => Promise<ProgramResult | string> | ProgramResult | string

/** By the first words of a command. The longest match runs, with the remaining words. */
export type Programs = Readonly<Record<string, Program>>

export const toText = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')
export const toLines = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'))
export const operandsOf = (args: readonly string[]): string[] => args.filter((word) => !word.startsWith('-'))
export const hasFlag = (args: readonly string[], letter: string): boolean =>
  args.some((word) => /^-[^-]/.test(word) && word.includes(letter))
export const valueAfter = (args: readonly string[], option: string): string | undefined =>
  args.find((_, index) => args[index - 1] === option)
export const gigabytes = (bytes: number): string => `${(bytes / 1024 ** 3).toFixed(1)}G`

export const cellText = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? '-'))

export function table(rows: readonly (readonly unknown[])[]): string {
  const cells = rows.map((row) => row.map(cellText))
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => row[column]?.length ?? 0)))
  return toText(
    cells.map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    ),
  )
}

/** For a command that changes something which the world does not model. */
export const withoutEffect: Program = () => 'This has no effect in the simulation.\n'

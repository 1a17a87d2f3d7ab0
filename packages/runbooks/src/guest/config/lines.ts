import { printProperty, withOption, type ConfigValues } from '@steward/pve-format'
import type { FormContext } from '../../form/field-types.ts'
import { noChange, type ConfigChange } from './config-change.ts'

/** New lines of a configuration. null removes a line, and undefined leaves it as it is. */
export type NewLines = Readonly<Record<string, string | null | undefined>>

export const isVm = ({ guest }: FormContext): boolean => guest?.kind === 'qemu'
export const isContainer = ({ guest }: FormContext): boolean => guest?.kind === 'lxc'

export const configChangeOf = (lines: NewLines): ConfigChange => ({
  ...noChange,
  set: Object.fromEntries(
    Object.entries(lines).flatMap(([key, line]) => (typeof line === 'string' ? [[key, line]] : [])),
  ),
  remove: Object.keys(lines).filter((key) => lines[key] === null),
})

/** The same line with some options changed. All others are kept, also those that Steward does not know. */
export const withProperties = (line: string, parts: NewLines): string =>
  Object.entries(parts).reduce(
    (text, [name, value]) => (value === undefined ? text : withOption(text, name, value)),
    line,
  )

export const isAnyGiven = (...values: readonly unknown[]): boolean => values.some((value) => value !== undefined)

/** The value of a boolean option that is off unless it is written. */
export const onOrAbsent = (isOn: boolean | undefined, on = '1'): string | null | undefined =>
  isOn === undefined ? undefined : isOn ? on : null

export const numberAsOption = (value: number | null | undefined): string | null | undefined =>
  typeof value === 'number' ? String(value) : value

/** A line with its main value first and without its name, as PVE writes it. */
export const formatPropertyLine = (first: string | null | undefined, options: ConfigValues): string =>
  printProperty({ first: first ?? null, options })

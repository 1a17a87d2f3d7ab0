import type { Blank, PlannedAct, PlannedStep, PlannedText, Said } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { shellWord } from '../shell-words.ts'
/** The input of an export. `words` translates a message into the language of the export's comments. */
export type Exported = Omit<Plan, 'steps'> & { steps: readonly ExportedStep[] }
export type Plan = {
  title: Said
  runbook: string
  input: unknown
  steps: readonly PlannedStep[]
  words: (said: Said) => string
  /** The current configurations of the guests that the plan copies or changes, by VMID. */
  configs: Readonly<Record<string, ConfigValues>>
}
export type Written = { text: string | null; notes: Said[] }

export const isPve = (act: PlannedAct): act is Extract<PlannedAct, { kind: 'pve' }> => act.kind === 'pve'

/** Formats one comment line. A line feed in a name must not start a command. */
export const comment = (text: string): string => `# ${text.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ')}`

/** Manual steps become comments, because they happen on another system than the one that runs the script. */
export const manualStepLines = (act: Extract<PlannedAct, { kind: 'person' }>, words: Exported['words']): string[] => [
  comment(words(act.says)),
  ...act.commands.flatMap(({ on, lines }) => lines.map((line) => comment(`${on}: ${line}`))),
]

/** The variable for a value that the plan does not contain: PASSWORD, VMID_2. */
export const variableOf = (blank: Blank): string =>
  ('secret' in blank ? blank.secret : `${blank.output}_${blank.step}`).toUpperCase().replaceAll(/[^A-Z0-9]+/g, '_')

export const isBlank = (part: string | Blank): part is Blank => typeof part !== 'string'

/** Joins a planned text into one string, formatting its placeholders with `say` and everything else with `quote`. */
export const write = (
  text: PlannedText,
  say: (blank: Blank) => string,
  quote: (part: string) => string = (part) => part,
): string =>
  typeof text === 'string' ? quote(text) : text.map((part) => (isBlank(part) ? say(part) : quote(part))).join('')

const inShell = (blank: Blank) => `"$${variableOf(blank)}"`
/** Formats a planned text as one shell argument. */
export const word = (text: PlannedText): string => write(text, inShell, shellWord)
/** Formats a planned text that is already shell code, without quoting it. */
export const shellSource = (text: PlannedText): string => write(text, inShell)

const textsOf = ({ act }: PlannedStep): PlannedText[] =>
  isPve(act) ? [act.path, ...Object.values(act.parameters), ...(act.shell === null ? [] : [act.shell])] : []

const nameOfPlace = ({ act }: PlannedStep): string | null => {
  const at = isPve(act) ? act.at : null
  if (at === null || 'node' in at) return null
  return ('cluster' in at ? at.cluster : at.address).toUpperCase().replaceAll(/[^A-Z0-9]+/g, '_')
}
/** The suffix of the variables for a step's connection; empty for the plan's own cluster. */
export const endOfPlace = (step: PlannedStep): string => {
  const name = nameOfPlace(step)
  return name === null ? '' : `_${name}`
}
export const endsOfPlaces = (steps: readonly PlannedStep[]): string[] => [
  ...new Set(steps.map(endOfPlace).filter((end) => end !== '')),
]

/** The placeholders of a plan (secrets and outputs of steps), without duplicates. */
export function blanksOf(steps: readonly PlannedStep[]): Blank[] {
  const all = steps.flatMap(textsOf).flatMap((text) => (typeof text === 'string' ? [] : text.filter(isBlank)))
  return [...new Map(all.map((blank) => [variableOf(blank), blank])).values()]
}

/** Names of the secrets, to be set before a script is run. */
export const secretsOf = (steps: readonly PlannedStep[]): string[] =>
  blanksOf(steps).flatMap((blank) => ('secret' in blank ? [variableOf(blank)] : []))

/** The outputs of one step (numbered from 1) that later steps use. */
export const foundAt = (steps: readonly PlannedStep[], step: number): Blank[] =>
  blanksOf(steps).filter((blank) => 'output' in blank && blank.step === step)

/** Shell lines that end the script at once if a secret is missing. */
export const needSecrets = (steps: readonly PlannedStep[]): string[] =>
  secretsOf(steps).map((name) => `: "\${${name}:?}"`)
export const askFound = (steps: readonly PlannedStep[], step: number): string[] =>
  foundAt(steps, step).map((blank) => {
    const name = variableOf(blank)
    return `[ -n "\${${name}:-}" ] || { printf '%s: ' ${name} >&2; read -r ${name}; }`
  })
/**
 * The guest whose configuration a step changes, and the lines that must be there: null for a line that must not exist.
 */
export type Before = { guest: string; lines: Readonly<Record<string, string | null>> }

export type ExportedStep = PlannedStep & { before: Before | null }

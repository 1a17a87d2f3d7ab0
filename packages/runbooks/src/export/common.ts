import type { ValuePlaceholder, PlannedAction, PlannedStep, PlannedText, TranslatableMessage } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { shellWord } from '../shell-words.ts'
/** The input of an export. `words` translates a message into the language of the export's comments. */
export type ExportInput = Omit<ExportablePlan, 'steps'> & { steps: readonly ExportedStep[] }
export type ExportablePlan = {
  title: TranslatableMessage
  runbook: string
  input: unknown
  steps: readonly PlannedStep[]
  translate: (said: TranslatableMessage) => string
  /** The current configurations of the guests that the plan copies or changes, by VMID. */
  configs: Readonly<Record<string, ConfigValues>>
}
export type ExportResult = { text: string | null; notes: TranslatableMessage[] }

export const isPveAct = (act: PlannedAction): act is Extract<PlannedAction, { kind: 'pve' }> => act.kind === 'pve'

/** Formats one comment line. A line feed in a name must not start a command. */
export const commentLine = (text: string): string => `# ${text.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ')}`

/** Manual steps become comments, because they happen on another system than the one that runs the script. */
export const manualStepLines = (
  act: Extract<PlannedAction, { kind: 'person' }>,
  translate: ExportInput['translate'],
): string[] => [
  commentLine(translate(act.says)),
  ...act.commands.flatMap(({ on, lines }) => lines.map((line) => commentLine(`${on}: ${line}`))),
]

/** The variable for a value that the plan does not contain: PASSWORD, VMID_2. */
export const placeholderVariable = (blank: ValuePlaceholder): string =>
  ('secret' in blank ? blank.secret : `${blank.output}_${blank.step}`).toUpperCase().replaceAll(/[^A-Z0-9]+/g, '_')

export const isPlaceholder = (part: string | ValuePlaceholder): part is ValuePlaceholder => typeof part !== 'string'

/** Joins a planned text into one string, formatting its placeholders with `say` and everything else with `quote`. */
export const formatPlannedText = (
  text: PlannedText,
  say: (blank: ValuePlaceholder) => string,
  quote: (part: string) => string = (part) => part,
): string =>
  typeof text === 'string' ? quote(text) : text.map((part) => (isPlaceholder(part) ? say(part) : quote(part))).join('')

const inShell = (blank: ValuePlaceholder) => `"$${placeholderVariable(blank)}"`
/** Formats a planned text as one shell argument. */
export const shellArgument = (text: PlannedText): string => formatPlannedText(text, inShell, shellWord)
/** Formats a planned text that is already shell code, without quoting it. */
export const shellSource = (text: PlannedText): string => formatPlannedText(text, inShell)

const textsOf = ({ act }: PlannedStep): PlannedText[] =>
  isPveAct(act) ? [act.path, ...Object.values(act.parameters), ...(act.shell === null ? [] : [act.shell])] : []

const nameOfPlace = ({ act }: PlannedStep): string | null => {
  const at = isPveAct(act) ? act.at : null
  if (at === null || 'node' in at) return null
  return ('cluster' in at ? at.cluster : at.address).toUpperCase().replaceAll(/[^A-Z0-9]+/g, '_')
}
/** The suffix of the variables for a step's connection; empty for the plan's own cluster. */
export const connectionSuffix = (step: PlannedStep): string => {
  const name = nameOfPlace(step)
  return name === null ? '' : `_${name}`
}
export const connectionSuffixes = (steps: readonly PlannedStep[]): string[] => [
  ...new Set(steps.map(connectionSuffix).filter((end) => end !== '')),
]

/** The placeholders of a plan (secrets and outputs of steps), without duplicates. */
export function placeholdersOf(steps: readonly PlannedStep[]): ValuePlaceholder[] {
  const all = steps.flatMap(textsOf).flatMap((text) => (typeof text === 'string' ? [] : text.filter(isPlaceholder)))
  return [...new Map(all.map((blank) => [placeholderVariable(blank), blank])).values()]
}

/** Names of the secrets, to be set before a script is run. */
export const secretsOf = (steps: readonly PlannedStep[]): string[] =>
  placeholdersOf(steps).flatMap((blank) => ('secret' in blank ? [placeholderVariable(blank)] : []))

/** The outputs of one step (numbered from 1) that later steps use. */
export const outputsUsedFromStep = (steps: readonly PlannedStep[], step: number): ValuePlaceholder[] =>
  placeholdersOf(steps).filter((blank) => 'output' in blank && blank.step === step)

/** Shell lines that end the script at once if a secret is missing. */
export const requireSecretsLines = (steps: readonly PlannedStep[]): string[] =>
  secretsOf(steps).map((name) => `: "\${${name}:?}"`)
export const promptForOutputsLines = (steps: readonly PlannedStep[], step: number): string[] =>
  outputsUsedFromStep(steps, step).map((blank) => {
    const name = placeholderVariable(blank)
    return `[ -n "\${${name}:-}" ] || { printf '%s: ' ${name} >&2; read -r ${name}; }`
  })
/**
 * The guest whose configuration a step changes, and the lines that must be there: null for a line that must not exist.
 */
export type ExpectedConfig = { guest: string; lines: Readonly<Record<string, string | null>> }

export type ExportedStep = PlannedStep & { before: ExpectedConfig | null }

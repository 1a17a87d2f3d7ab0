import type { PlannedAction, PlannedStep, PlannedText, TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'
import { placeholdersOf, secretsOf, formatPlannedText } from './common.ts'
import type { DeclaredState } from './desired-state.ts'

/** Notes that every format needs. */
export function commonNotes(steps: readonly PlannedStep[]): TranslatableMessage[] {
  const acts = steps.map((step) => step.act)
  const secrets = secretsOf(steps)
  const outputs = placeholdersOf(steps).flatMap((blank) => ('output' in blank ? [blank.output] : []))
  return [
    ...(steps.some((step) => step.act.kind === 'look') ? [say('export.proofs-left-out')] : []),
    ...(acts.some(runsInside) ? [say('export.inside')] : []),
    ...(acts.some((act) => act.kind === 'person') ? [say('export.person')] : []),
    ...(secrets.length > 0 ? [say('export.secrets', { names: secrets.join(', ') })] : []),
    ...(outputs.length > 0 ? [say('export.asks')] : []),
    ...(outputs.includes('vmid') ? [say('export.vmid-unchecked')] : []),
  ]
}

/** PVE answers when such a command has started, not when it has ended. */
const runsInside = (act: PlannedAction) =>
  act.kind === 'pve' && formatPlannedText(act.path, () => '?').endsWith('/agent/exec')

export const nodeInPath = (path: PlannedText): string | null => {
  const node = /^\/nodes\/([^/]+)/.exec(formatPlannedText(path, () => '?'))?.[1]
  return node === undefined ? null : decodeURIComponent(node)
}

/** Notes on what the provider for Terraform and Pulumi does not do by itself. */
export const providerNotes = ({ contents, vms }: DeclaredState): TranslatableMessage[] => [
  say('export.provider-environment'),
  ...contents.map(({ storage }) => say('export.import-by-hand', { storage })),
  ...(vms.some(({ options }) => options['ciupgrade'] === '0') ? [say('export.upgrades')] : []),
]

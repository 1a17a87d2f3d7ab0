import type { GuestWithoutMetrics, PlannedGuest } from '@steward/contracts'
import {
  baseTemplateVmid,
  configuredGuestName,
  isSettingEnabled,
  parseDisks,
  type ConfigValues,
} from '@steward/pve-format'
import type { AnyRule } from './define-rule.ts'
import { isMissingInput, type InputName, type RuleInputs } from './rule-input.ts'
import { runRule, type DetectedProblem, type RuleRunSettings } from './run-rules.ts'

/** Other inputs are observations of a guest, which cannot be foreseen. */
const foreseeable = new Set<InputName>([
  'guests',
  'guestConfigs',
  'nodes',
  'storages',
  'nodeNetwork',
  'ha',
  'nodeReplication',
])
const readsSettings = ({ area, needs }: AnyRule): boolean =>
  ['guest', 'cloud-init', 'ha'].includes(area) &&
  needs.includes('guestConfigs') &&
  needs.every((name) => foreseeable.has(name))

/**
 * The problems that a guest would have after a change, and does not have before it. The rules see this guest alone, so
 * the cost does not grow with the cluster; plans compare addresses with other guests themselves.
 */
export function forecastProblems(
  rules: readonly AnyRule[],
  inputs: RuleInputs,
  settings: RuleRunSettings,
  guest: PlannedGuest,
): DetectedProblem[] {
  const problemsWith = (values: ConfigValues) => {
    const planned = { ...inputs, ...inputsFor(guest, values, inputs, settings.now) }
    return rules.filter(readsSettings).flatMap((rule) => {
      const outcome = runRule(rule, planned, settings)
      return outcome.state === 'found' ? outcome.findings : []
    })
  }
  const known = new Set((guest.before ? problemsWith(guest.before) : []).map(({ id, severity }) => `${id} ${severity}`))
  return problemsWith(guest.after).filter(
    ({ id, severity }) => !known.has(`${id} ${severity}`) && !known.has(`${id} warning`),
  )
}

function inputsFor(guest: PlannedGuest, planned: ConfigValues, inputs: RuleInputs, now: number): Partial<RuleInputs> {
  const { vmid, kind, node, before, after } = guest
  const id = String(vmid)
  const polled = isMissingInput(inputs.guestConfigs) ? null : inputs.guestConfigs.read
  const values = { ...planned }
  // Settings that wait for the next start take effect together with the planned ones.
  for (const { key, pending } of (before && polled?.get(id)?.value.pending) ?? []) {
    if (before?.[key] !== after[key]) continue
    if (pending === undefined) delete values[key]
    else values[key] = pending
  }
  const existing = before && !isMissingInput(inputs.guests) ? inputs.guests.value.find((row) => row.id === id) : null
  const template = isSettingEnabled(values, 'template')
  const row = {
    ...(existing ?? { ...justStarted, startedAt: now }),
    id,
    vmid,
    kind,
    node,
    template,
    name: configuredGuestName(values) ?? null,
  }
  const source = { readAt: now, call: 'plan' }
  const bases = parseDisks(values).flatMap(({ volume }) => {
    const base = String(baseTemplateVmid(volume))
    const config = polled?.get(base)
    return config ? [[base, config] as const] : []
  })
  return {
    guests: { ...source, value: [row] },
    guestConfigs: {
      read: new Map([...bases, [id, { ...source, value: { values, pending: [] } }]]),
      missing: new Map(),
    },
  }
}

const justStarted = {
  state: 'running',
  rawState: 'running',
  unknown: null,
  offOnPurpose: null,
  lostWithNode: false,
  address: null,
  addresses: [],
  webPage: null,
  pageCheck: null,
  frozen: false,
  brokenByUpdate: false,
  beingChanged: false,
  obstacle: null,
  downSince: null,
  proposedWebPage: null,
  lastBackup: null,
  lock: null,
  tags: [],
  pool: null,
  ha: null,
  cpuMax: null,
  memoryMax: null,
  diskMax: null,
} satisfies Partial<GuestWithoutMetrics>

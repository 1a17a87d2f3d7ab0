import { isSettingEnabled } from '@steward/pve-format'
import type { GuestWithoutMetrics, NodeWithoutMetrics, StorageRow } from '@steward/contracts'
import type { Evidence, RuleMatch, MessageParams, Severity } from '../engine/define-rule.ts'
import { evidenceFrom } from '../engine/evidence.ts'
import { memoizeByObject, memoizeByObjectPair } from '@steward/verdicts/memoize'
import type { RuleInput, GuestConfig, InputReading } from '../engine/rule-input.ts'

/** A guest whose configuration has been read. */
export type GuestWithConfig = { guest: GuestWithoutMetrics; config: GuestConfig; part: InputReading<GuestConfig> }
type Given = Pick<RuleInput, 'guests' | 'guestConfigs'>

/** The guests whose configuration has been read. Templates are only checked by rules that set `templates`. */
export const guestsWithConfig = ({ guests, guestConfigs }: Given) => inspected(guests, guestConfigs)
const inspected = memoizeByObjectPair(
  (guests: Given['guests'], guestConfigs: Given['guestConfigs']): readonly GuestWithConfig[] => {
    const found: GuestWithConfig[] = []
    for (const guest of inOrder(guests.value)) {
      const part = guestConfigs.read.get(guest.id)
      if (part && !guest.template && !isSettingEnabled(part.value.values, 'template'))
        found.push({ guest, config: part.value, part })
    }
    return found
  },
)
/** Sorts by VMID once, so that rules that look for the first of several guests need not sort thousands again. */
const inOrder = (guests: readonly GuestWithoutMetrics[]) => guests.toSorted((a, b) => a.vmid - b.vmid)

export const vmsWithConfig = (facts: Given) => machines(guestsWithConfig(facts))
const machines = memoizeByObject((all: readonly GuestWithConfig[]) => all.filter(({ guest }) => guest.kind === 'qemu'))

/** Whether the guest is known to be running. A stale state does not count. */
export const isRunning = ({ guest }: GuestWithConfig) => guest.state === 'running' && guest.unknown === null

type Configured = Pick<GuestWithConfig, 'config'>
export const isLinux = ({ config }: Configured) => /^l2[46]$/.test(config.values['ostype'] ?? '')
export const isWindows = ({ config }: Configured) => /^(win|w2k|wxp|wvista)/.test(config.values['ostype'] ?? '')

type More = { params?: MessageParams; severity?: Severity; evidence?: readonly Evidence[] }

/** Builds a rule match for a guest, with the given configuration keys as evidence. */
export const guestMatch = ({ guest, part }: GuestWithConfig, keys: readonly string[], more: More = {}): RuleMatch => ({
  subject: { kind: 'guest', id: guest.id },
  params: { guest: guest.id, name: guest.name ?? guest.id, ...more.params },
  evidence: [...keys.map((key) => evidenceFrom(part, key, part.value.values[key])), ...(more.evidence ?? [])],
  ...(more.severity ? { severity: more.severity } : {}),
})

/** Problems that only prevent migration do not matter without a second node. */
export const hasSeveralNodes = (nodes: InputReading<readonly NodeWithoutMetrics[]>) =>
  nodes.value.filter((node) => !node.ghost).length > 1
export const nodeOf = (nodes: InputReading<readonly NodeWithoutMetrics[]>, guest: GuestWithoutMetrics) =>
  nodesByName(nodes).get(guest.node)
const nodesByName = memoizeByObject(
  (nodes: InputReading<readonly NodeWithoutMetrics[]>) => new Map(nodes.value.map((node) => [node.name, node])),
)
export const storageOnGuestNode = (
  storages: InputReading<readonly StorageRow[]>,
  guest: GuestWithoutMetrics,
  storage: string | null,
) => (storage === null ? undefined : storagesByNode(storages).get(`${guest.node}/${storage}`))
const storagesByNode = memoizeByObject(
  (storages: InputReading<readonly StorageRow[]>) =>
    new Map(storages.value.map((row) => [`${row.node}/${row.storage}`, row])),
)
/** True only for a known storage that other nodes cannot access. */
export const isLocalStorage = (
  storages: InputReading<readonly StorageRow[]>,
  guest: GuestWithoutMetrics,
  storage: string | null,
) => storageOnGuestNode(storages, guest, storage)?.shared === false

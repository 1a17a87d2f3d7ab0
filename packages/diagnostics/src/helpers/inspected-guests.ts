import { isEnabled } from '@steward/pve-format'
import type { SteadyGuest, SteadyNode, StorageRow } from '@steward/contracts'
import type { Evidence, RuleMatch, Params, Severity } from '../engine/define-rule.ts'
import { seen } from '../engine/evidence.ts'
import { remember, rememberBoth } from '../engine/memoize.ts'
import type { RuleInput, GuestConfig, Read } from '../engine/rule-input.ts'

/** A guest whose configuration has been read. */
export type Inspected = { guest: SteadyGuest; config: GuestConfig; part: Read<GuestConfig> }
type Given = Pick<RuleInput, 'guests' | 'guestConfigs'>

/**
 * The guests whose configuration has been read, without templates: these never start, and their clones get their own
 * settings.
 */
export const inspectedOf = ({ guests, guestConfigs }: Given) => inspected(guests, guestConfigs)
const inspected = rememberBoth((guests: Given['guests'], guestConfigs: Given['guestConfigs']): readonly Inspected[] =>
  inOrder(guests.value).flatMap((guest) => {
    const part = guestConfigs.read.get(guest.id)
    if (!part || guest.template || isEnabled(part.value.values, 'template')) return []
    return [{ guest, config: part.value, part }]
  }),
)
/** Sorts by VMID once, so that rules that look for the first of several guests need not sort thousands again. */
const inOrder = (guests: readonly SteadyGuest[]) => guests.toSorted((a, b) => a.vmid - b.vmid)

export const vmsOf = (facts: Given) => machines(inspectedOf(facts))
const machines = remember((all: readonly Inspected[]) => all.filter(({ guest }) => guest.kind === 'qemu'))

/** Whether the guest is known to be running. A stale state does not count. */
export const isRunning = ({ guest }: Inspected) => guest.state === 'running' && guest.unknown === null

type Configured = Pick<Inspected, 'config'>
export const isLinux = ({ config }: Configured) => /^l2[46]$/.test(config.values['ostype'] ?? '')
export const isWindows = ({ config }: Configured) => /^(win|w2k|wxp|wvista)/.test(config.values['ostype'] ?? '')

type More = { params?: Params; severity?: Severity; evidence?: readonly Evidence[] }

/** Builds a rule match for a guest, with the given configuration keys as evidence. */
export const foundIn = ({ guest, part }: Inspected, keys: readonly string[], more: More = {}): RuleMatch => ({
  subject: { kind: 'guest', id: guest.id },
  params: { guest: guest.id, name: guest.name ?? guest.id, ...more.params },
  evidence: [...keys.map((key) => seen(part, key, part.value.values[key])), ...(more.evidence ?? [])],
  ...(more.severity ? { severity: more.severity } : {}),
})

/** Problems that only prevent migration do not matter without a second node. */
export const hasSeveralNodes = (nodes: Read<readonly SteadyNode[]>) =>
  nodes.value.filter((node) => !node.ghost).length > 1
export const nodeOf = (nodes: Read<readonly SteadyNode[]>, guest: SteadyGuest) => nodesByName(nodes).get(guest.node)
const nodesByName = remember(
  (nodes: Read<readonly SteadyNode[]>) => new Map(nodes.value.map((node) => [node.name, node])),
)
export const storageAt = (storages: Read<readonly StorageRow[]>, guest: SteadyGuest, storage: string | null) =>
  storage === null ? undefined : storagesByNode(storages).get(`${guest.node}/${storage}`)
const storagesByNode = remember(
  (storages: Read<readonly StorageRow[]>) => new Map(storages.value.map((row) => [`${row.node}/${row.storage}`, row])),
)
/** True only for a known storage that other nodes cannot access. */
export const isLocal = (storages: Read<readonly StorageRow[]>, guest: SteadyGuest, storage: string | null) =>
  storageAt(storages, guest, storage)?.shared === false

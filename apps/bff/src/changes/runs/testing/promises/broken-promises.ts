import type { BuiltPlan, PveAct, RunRecord } from '@steward/runbooks'

/** The real state, independent of everything that the product reads. */
export type SimulatorState = {
  guests: {
    vmid: number
    node: string
    /** The node that has its local disks. */
    disksOn: string
    disks: string[]
    state: string
    pid: number
    lock?: string
    config: Record<string, string | number>
    pending: Record<string, string | number>
    pendingDelete: string[]
    snapshots: string[]
  }[]
  storages: { id: string; shared: boolean; offlineOn?: string[]; volumes: { name: string }[] }[]
}

/** A plan, with what its steps delete as a side effect. */
type Announced = Pick<BuiltPlan, 'checks' | 'impact' | 'effects' | 'steps'> & { deletes: readonly string[] }

/** Each promise of an accepted plan that was broken, and what two guests share as announced. */
export function brokenPromises(
  plan: Announced,
  record: RunRecord,
  before: SimulatorState,
  after: SimulatorState,
): { broken: string[]; shared: string[] } {
  // The plan announces this: the original and the restored copy beside it.
  const isSecond = plan.checks.some(({ says }) => says.key === 'restore.twice-beside')
  const keepsIdentity = plan.checks.some(({ says }) => says.key === 'restore.old-identity')
  const sharesFolders = plan.checks.some(({ says }) => says.key === 'restore.same-folders')
  const writes = record.steps.flatMap(({ intent }) => (intent?.act.kind === 'pve' ? [intent.act] : []))
  const conflicts = conflictsLeft(before, after)
  const shared = conflicts.filter(
    (conflict) =>
      (isSecond && conflict.startsWith('address')) ||
      (sharesFolders && /^disk \/(?!dev\/)/.test(conflict)) ||
      (keepsIdentity && /^(card|address)/.test(conflict)),
  )
  const broken = [
    ...writes.flatMap((act, at) => notStored(act, writes.slice(at + 1), after)),
    ...disturbed(plan, before, after),
    ...(record.state === 'succeeded' ? misstated(plan, before, after) : []),
    ...lost(plan, before, after),
    ...conflicts.filter((conflict) => !shared.includes(conflict)),
  ]
  return { broken, shared }
}

/** When a call is sent, it contains no placeholders for later values. */
const textOf = (value: unknown): string => (typeof value === 'string' || typeof value === 'number' ? String(value) : '')

/** Parameters of a call that are not settings, or are stored differently. */
const notConfig =
  /^(?:node|vmid|newid|digest|delete|revert|force|skiplock|background_delay|storage|pool|start|archive|ostemplate|restore|unique|bwlimit|password|ssh-public-keys|cipassword|ha-managed|import-working-storage|live-restore|ignore-unpack-errors)$/

function notStored(act: PveAct, later: readonly PveAct[], { guests }: SimulatorState): string[] {
  const path = textOf(act.path)
  const [, vmid = act.parameters['vmid']] = /^\/nodes\/[^/]+\/(?:qemu|lxc)(?:\/(\d+)\/config)?$/.exec(path) ?? []
  if (!/^\/nodes\/[^/]+\/(?:qemu|lxc)(?:\/\d+\/config)?$/.test(path) || act.method === 'DELETE') return []
  const guest = guests.find((candidate) => candidate.vmid === Number(vmid))
  // A test clone, for example, is removed again.
  if (!guest) return later.some(({ method }) => method === 'DELETE') ? [] : [`${textOf(vmid)} is not there`]
  const writtenLater = new Set(later.flatMap(({ parameters }) => Object.keys(parameters)))
  const stored = { ...guest.config, ...guest.pending }
  const wrong = Object.entries(act.parameters).flatMap(([key, value]) => {
    if (notConfig.test(key) || writtenLater.has(key) || typeof value === 'object') return []
    const wanted = value === true ? '1' : value === false ? '0' : String(value)
    return isSame(wanted, String(stored[key] ?? '')) ? [] : [`${key} is ${String(stored[key])}, not ${wanted}`]
  })
  const removed = `${textOf(act.parameters['delete'])},${textOf(act.parameters['revert'])}`
    .split(/[,;\s]+/)
    .filter((key) => key !== '' && !writtenLater.has(key))
  const left = removed.flatMap((key) =>
    stored[key] === undefined || guest.pendingDelete.includes(key) ? [] : [`${key} is still there`],
  )
  return [...wrong, ...left]
}

/**
 * PVE chooses the names of new volumes and the addresses of new network cards, and may leave out options that are off
 * by default.
 */
function isSame(wanted: string, stored: string): boolean {
  if (wanted === stored || (stored === '' && /^0?$/.test(wanted))) return true
  const parts = new Set(stored.split(','))
  const [first = '', ...rest] = wanted.split(',')
  const isMade = /:(?:\d+(?:\.\d+)?|cloudinit)$/.test(first) || /^(?:virtio|e1000e?|rtl8139|vmxnet3)$/.test(first)
  return (isMade ? rest : [first, ...rest]).every(
    (part) =>
      parts.has(part) ||
      parts.has(part.replace(/^(?:file|volume|model|enabled)=/, '')) ||
      /^(?:import-from|format|size)=/.test(part),
  )
}

/** Guests that were interrupted although the plan announced no downtime. */
function disturbed({ impact }: Announced, before: SimulatorState, after: SimulatorState): string[] {
  if (impact.downtime !== 'none') return []
  return before.guests.flatMap(({ vmid, state, pid, node }) => {
    const now = after.guests.find((guest) => guest.vmid === vmid)
    if (state !== 'running') return []
    if (now?.state !== 'running') return [`${vmid} is ${now?.state ?? 'gone'}, although no downtime was announced`]
    // After a live migration the guest has another process.
    return now.pid === pid || now.node !== node ? [] : [`${vmid} was restarted, although no downtime was announced`]
  })
}

/** Guests that did not end as the plan's impact says, or were interrupted although it only names others. */
function misstated({ impact: { affected = [] } }: Announced, before: SimulatorState, after: SimulatorState): string[] {
  const expected = { off: 'stopped', restarted: 'running', paused: 'paused', removed: 'gone' }
  const isComplete = affected.some(({ how }) => how in expected) && affected.every(({ how }) => how !== 'node-down')
  return before.guests.flatMap(({ vmid, state }) => {
    const now = after.guests.find((guest) => guest.vmid === vmid)?.state ?? 'gone'
    const [, said = isComplete && state === 'running' ? state : now] =
      Object.entries(expected).find(([how]) => affected.some((item) => item.vmid === vmid && item.how === how)) ?? []
    return now === said ? [] : [`${vmid} is ${now}, although the impact says ${said}`]
  })
}

const drivesOf = ({ guests }: SimulatorState) =>
  guests.flatMap(({ vmid, config }) =>
    Object.entries(config).flatMap(([key, value]) =>
      /^(?:(?:scsi|virtio|sata|ide|efidisk|tpmstate|unused|mp)\d+|rootfs)$/.test(key) &&
      !/media=cdrom|^none/.test(String(value))
        ? [
            {
              vmid,
              volid:
                String(value)
                  .split(',')[0]
                  ?.replace(/^(?:file|volume)=/, '') ?? '',
            },
          ]
        : [],
    ),
  )

const filesOf = ({ storages }: SimulatorState): string[] =>
  storages.flatMap(({ id, volumes }) => volumes.map(({ name }) => `${id}:${name}`))

/** Files, guests, disks and snapshots that are gone although the plan did not name them. */
export function lost(plan: Announced, before: SimulatorState, after: SimulatorState): string[] {
  const { impact, effects = [], steps, deletes } = plan
  const warns = impact.data !== 'none'
  const showsDeletion = (end: string) =>
    steps.some(
      ({ act }) => act.kind === 'pve' && act.method === 'DELETE' && decodeURIComponent(textOf(act.path)).endsWith(end),
    )
  const left = new Set(filesOf(after))
  const files = filesOf(before).filter(
    (volid) => !left.has(volid) && !(warns && (deletes.includes(volid) || showsDeletion(`/${volid}`))),
  )
  const ofGuests = before.guests.flatMap(({ vmid, snapshots }) => {
    const now = after.guests.find((guest) => guest.vmid === vmid)
    if (!now) return warns && showsDeletion(`/${vmid}`) ? [] : [`guest ${vmid}`]
    if (warns && effects.some(({ kind, id }) => kind === 'deletes-disks' && id === String(vmid))) return []
    // A disk that is moved gets another name, so disks are counted.
    const disksIn = (state: SimulatorState) =>
      drivesOf(state).filter((drive) => drive.vmid === vmid && !drive.volid.startsWith('/')).length
    const gone = snapshots.filter(
      (name) => !now.snapshots.includes(name) && !showsDeletion(`/${vmid}/snapshot/${name}`),
    )
    return [
      ...(disksIn(after) < disksIn(before) ? [`a disk of ${vmid}`] : []),
      ...gone.map((name) => `snapshot ${name} of ${vmid}`),
    ]
  })
  return [...files, ...ofGuests].map((what) => `${what} is gone, although the plan did not announce it`)
}

/** States that no change may leave: two guests with the same disk, network card or address; a lock; an incomplete guest. */
function conflictsLeft(before: SimulatorState, after: SimulatorState): string[] {
  const old = new Set(twice(before))
  const locked = after.guests.flatMap(({ vmid, lock }) =>
    lock === undefined ||
    lock === 'suspended' ||
    before.guests.some((guest) => guest.vmid === vmid && guest.lock === lock)
      ? []
      : [`${vmid} is left with the lock ${lock}`],
  )
  return [...twice(after).filter((item) => !old.has(item)), ...locked]
}

function twice(truth: SimulatorState): string[] {
  const found = [
    ...drivesOf(truth).map(({ vmid, volid }) => ({ vmid, what: `disk ${volid}` })),
    ...truth.guests.flatMap(({ vmid, config }) =>
      Object.entries(config).flatMap(([key, value]) => {
        const text = String(value)
        // A template never runs.
        const addresses = Number(config['template'] ?? 0) === 1 ? [] : addressesIn(text)
        if (/^net\d+$/.test(key))
          return [
            ...(text.match(/(?:[0-9A-F]{2}:){5}[0-9A-F]{2}/i) ?? []).map((mac) => ({ vmid, what: `card ${mac}` })),
            ...addresses.map((what) => ({ vmid, what })),
          ]
        return /^ipconfig\d+$/.test(key) ? addresses.map((what) => ({ vmid, what })) : []
      }),
    ),
  ]
  const owners = Map.groupBy(found, ({ what }) => what)
  return [...owners].flatMap(([what, by]) => (by.length > 1 ? [`${what} is used twice`] : []))
}

const addressesIn = (text: string): string[] =>
  [...text.matchAll(/(?:^|,)ip6?=([0-9a-f.:]+)\//gi)].map(([, address]) => `address ${address ?? ''}`)

import { decodeSshKeys, offsetAddress, systemDisk, type ConfigValues } from '@steward/pve-format'
import { defineRunbook, listChecks, noImpact, type ChildRun } from '../../define-runbook.ts'
import type { Effect } from '../../effect.ts'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import type { WithOptional } from '../../stored-readings.ts'
import { needsQcow2 } from '../config/slots.ts'
import { guestExistsCheck } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest } from '../../shared/guest/read-guest.ts'
import { addressLocks, noAddressReadings, readAddressConflicts } from './addresses.ts'
import { clonePermissions, disksToCopy, guestClone, type CloneReadings, type CloneInput } from './clone.ts'
import { allCloneAddresses, addressGatewayPairs } from './clone-addresses.ts'
import { cloneName } from './clone-name.ts'
import { spaceForCloudInit, spaceForCopies } from './clone-sources.ts'
import { ClonesInput, type ClonesRequest as Wanted } from './clones-form.ts'
import { replaceStaticWithDhcp, withAddresses, withSlaac, withSecondAddress } from './fresh-network.ts'
import { supportsLinkedClones } from './linked.ts'
import { findForbiddenVmid } from './vmid.ts'
import { findCloneFixes, localSnippetRule, noFixes } from './inherited-faults.ts'
import { remainingClones } from './remaining-clones.ts'
import { notPlaced, readPlacement } from './placement.ts'
import { checksFor } from './clones-checks.ts'
import { isFull, type Readings } from './clones-readings.ts'

const more = ['ip6', 'gateway6', 'auto6', 'ip1', 'nameserver', 'domain'] as const

/** One to fifty clones of a guest, each with its own name, VMID and address. */
export const guestClones = defineRunbook<Wanted, Readings>({
  id: 'guest-clones',
  input: ClonesInput,
  form: {
    title: 'clone.form',
    steps: [
      {
        title: 'clone.step-what',
        fields: [
          'vmid',
          'name',
          'count',
          'firstNumber',
          'spread',
          'target',
          'keys',
          'keepHostKeys',
          'user',
          'password',
        ],
      },
      {
        title: 'clone.step-machine',
        fields: ['cores', 'memory', 'gib', 'first', 'copy', 'storage', 'tags', 'pool', 'start', 'fix'],
      },
      { title: 'clone.step-access', fields: ['ip', 'gateway', ...more] },
    ],
  },
  locks: (wanted, { vmids }) => [
    { kind: 'guest', id: String(wanted.vmid), shared: true },
    ...vmids.map((id) => ({ kind: 'guest' as const, id: String(id) })),
    ...addressLocks(allCloneAddresses(wanted)),
  ],
  async read(wanted, pve) {
    const { vmid, count, first, nameserver } = wanted
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest)
      return {
        ...readings,
        disk: null,
        config: {},
        vmids: [],
        storages: {},
        addresses: noAddressReadings,
        dns: null,
        tags: null,
        placement: notPlaced,
        fixes: noFixes,
      }
    const readSource = async () => {
      const { values } = await pve.guest.config(guest)
      const inheritsDns = nameserver === undefined && values['nameserver'] === undefined
      return { values, dns: inheritsDns ? await readNameServers(guest.node, pve) : null }
    }
    const [{ values, dns }, vmids] = await Promise.all([
      readSource(),
      pve.cluster.freeVmids(count, first, { isChosen: true }),
    ])
    const resized = { ...values, ...(wanted.memory !== undefined && { memory: String(wanted.memory) }) }
    const names = new Set(vmids.map((_, at) => cloneName(wanted, at).toLowerCase()))
    const taken = (await pve.backup.guests()).flatMap(({ name }) => (names.has(name.toLowerCase()) ? name : []))
    const forbidden = first === undefined ? null : await findForbiddenVmid(vmids, pve)
    return {
      ...readings,
      ...(forbidden && { forbidden }),
      ...(guest.kind === 'lxc' && (Boolean(wanted.keys?.length) || !wanted.keepHostKeys) && { addsKeysInside: true }),
      takenNames: [...new Set(taken)],
      placement: await readPlacement(wanted, guest, values, pve),
      fixes: wanted.fix
        ? findCloneFixes(
            { ...guest, vmid: vmids[0] ?? 0, awaitsBoot: wanted.start && count <= atOnceMost },
            resized,
            pve,
          )
        : noFixes,
      disk: systemDisk(values),
      config: values,
      vmids: [...vmids],
      ...(first !== undefined && { references: await pve.cluster.vmidReferences(vmids) }),
      storages: Object.fromEntries(
        (await pve.storage.on(guest.node)).map(({ storage, shared, kind }) => [
          storage,
          {
            shared,
            linkable: supportsLinkedClones(guest.kind, kind),
            qcow2: guest.kind === 'qemu' && needsQcow2(kind),
          },
        ]),
      ),
      addresses: await readAddressConflicts(allCloneAddresses(wanted), pve),
      tags: wanted.tags ? await pve.cluster.storedTags(wanted.tags.join(';')) : null,
      dns,
    }
  },
  stored: {
    version: 3,
    upgrade: (old: WithOptional<Readings, 'dns' | 'tags' | 'placement' | 'fixes'>, { input }) => ({
      placement: notPlaced,
      fixes: noFixes,
      dns: null,
      // Before the tags were read in PVE's format, they were sent as typed.
      tags: input.tags?.join(';') ?? null,
      ...old,
      storages: Object.fromEntries(
        Object.entries<WithOptional<Readings['storages'][string], 'qcow2'>>(old.storages).map(([id, storage]) => [
          id,
          { qcow2: null, ...storage },
        ]),
      ),
    }),
  },
  title: ({ vmid, count }, { guest }) => say('clone.title', { name: guest?.name ?? String(vmid), vmid, count }),
  checks: (wanted, readings) => listChecks(guestExistsCheck(readings), readings.guest && checksFor(wanted, readings)),
  resolveInput: (wanted, { placement: { nodes } }) => (nodes.length > 0 ? { ...wanted, nodes } : wanted),
  steps: () => [],
  childSteps: (wanted, readings, known) =>
    readings.vmids.flatMap((_, at) => guestClone.steps(cloneOf(wanted, readings, at), forecastOf(readings), known)),
  effects: effectsOf,
  batch: (wanted, readings) => ({
    // PVE locks a running guest, and any container, while it is cloned.
    atOnce: readings.guest?.kind === 'qemu' && readings.guest.status !== 'running' ? atOnceMost : 1,
    runs: childRunsOf(wanted, readings),
  }),
  remainder: remainingClones,
  next: ({ vmid }) => [{ runbook: 'guest-clones', input: { vmid }, title: say('clone.more'), ask: true }],
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Clone' },
    (wanted, readings) => (readings.vmids.length > 0 ? clonePermissions(cloneOf(wanted, readings, 0), readings) : []),
  ],
})

const atOnceMost = 4
const forecastOf = ({ guest, quorate, self, stuck, disk, config }: Readings): CloneReadings => ({
  guest,
  quorate,
  self,
  stuck,
  disk,
  config,
})

function childRunsOf(wanted: Wanted, readings: Readings): ChildRun[] {
  const clones = readings.vmids.map((_, at) => cloneOf(wanted, readings, at))
  const lanes = [`source/${wanted.vmid}`]
  const copies = clones.map((input): ChildRun => ({
    runbook: 'guest-clone',
    input,
    forecast: forecastOf(readings),
    lanes,
  }))
  if (!readings.addsKeysInside) return copies
  const { keys = [], keepHostKeys } = wanted
  const byNode = Map.groupBy(clones, ({ target }) => target ?? requireGuest(readings).node)
  return [
    ...copies.map((run) => ({ ...run, stage: 0 })),
    ...[...byNode].map(([node, here]): ChildRun => ({
      runbook: 'container-clone-keys',
      input: {
        node,
        keys,
        ...(keepHostKeys && { keepHostKeys }),
        guests: here.map(({ newid, name }) => ({ vmid: newid, name })),
      },
      lanes,
      stage: 1,
    })),
  ]
}

/**
 * A clone keeps the format of its source, and a raw file does not support snapshots. PVE ignores the format on storages
 * without files.
 */
function formatFor(storage: string | undefined, { config, storages }: Readings): { format?: 'qcow2' } {
  const places = storage === undefined ? disksToCopy(config).map((disk) => disk.storage) : [storage]
  return places.some((place) => storages[place]?.qcow2) ? { format: 'qcow2' } : {}
}

function cloneOf(wanted: Wanted, readings: Readings, at: number): CloneInput {
  const { vmid, storage, pool, password, gib, start } = wanted
  const target = readings.placement.nodes[at] ?? wanted.target
  const { move, rules } = readings.fixes
  return {
    vmid,
    newid: readings.vmids[at] ?? 0,
    name: cloneName(wanted, at),
    ...(isFull(wanted, readings) && { copy: 'full', storage: storage ?? null, ...formatFor(storage, readings) }),
    ...(target !== undefined && { target }),
    ...(pool !== undefined && { pool }),
    lines: linesOf(wanted, readings, at),
    ...(rules.includes(localSnippetRule) && { detachAgentFile: true }),
    ...(move && { moveDrive: { ...move, storage: storage ?? move.storage } }),
    ...(password && { password }),
    ...(gib !== undefined && { gib }),
    start,
    // One later step serves all the containers of a node.
    ...(readings.guest?.kind === 'lxc' && { keepHostKeys: true }),
    // With more clones, each would delay the others.
    wait: wanted.count <= atOnceMost,
  }
}

function linesOf(
  wanted: Wanted,
  { config, tags, fixes, addsKeysInside }: Readings,
  at: number,
): Record<string, string> {
  const { cores, memory, user, keys, nameserver, domain } = wanted
  const lines = {
    cores: cores?.toString(),
    memory: memory?.toString(),
    tags: tags ?? undefined,
    ciuser: user ?? undefined,
    // Encoded here because PVE stores the value percent-encoded; the form encodes it once more.
    sshkeys:
      !addsKeysInside && keys?.length && keys.join('\n') !== decodeSshKeys(config['sshkeys'])
        ? encodeURIComponent(keys.join('\n'))
        : undefined,
    nameserver,
    searchdomain: domain,
    ...networkLine(wanted, { ...config, ...fixes.lines }, at),
  }
  return Object.fromEntries(
    [...Object.entries(fixes.lines), ...Object.entries(lines)].flatMap(([key, line]) =>
      line === undefined || line === '' ? [] : [[key, line]],
    ),
  )
}

function networkLine(wanted: Wanted, config: ConfigValues, at: number): Record<string, string> {
  const own = (address: string) => offsetAddress(address, at) ?? address
  const ways = addressGatewayPairs(wanted).map(({ address, gateway }) => ({ address: own(address), gateway }))
  const first = ways.length === 0 ? replaceStaticWithDhcp(config) : withAddresses(config, ways)
  const cards = wanted.auto6 && wanted.ip6 === undefined ? { ...first, ...withSlaac({ ...config, ...first }) } : first
  return wanted.ip1 === undefined ? cards : { ...cards, ...withSecondAddress({ ...config, ...cards }, own(wanted.ip1)) }
}

/** Clones that are not started now are checked too, because they are made to be started. */
function effectsOf(wanted: Wanted, readings: Readings): Effect[] {
  const { storage: to, count, gib, cores, start } = wanted
  const { node, kind } = requireGuest(readings)
  const targets = new Set(wanted.spread ? readings.placement.nodes : [wanted.target ?? node])
  const disks = disksToCopy(readings.config, gib === undefined ? {} : { [readings.disk ?? '']: gib * 1024 ** 3 })
  const values = { ...readings.config, ...(cores !== undefined && { cores: String(cores) }) }
  return [
    ...spaceForCopies(disks, { node, to, count, isFull: isFull(wanted, readings) }).map((space) =>
      to === undefined ? space : { ...space, newGuest: kind },
    ),
    ...spaceForCloudInit(readings.config, { node, to }),
    ...[...targets].map((target): Effect => ({
      kind: 'starts-guest',
      node: target,
      guest: null,
      config: { values },
      ...(!start && { optional: true }),
    })),
  ]
}

async function readNameServers(node: string, pve: PveReader): Promise<string[] | null> {
  const dns = await pve.get('/nodes/{node}/dns', { node }).catch(nullIfUnreadable)
  return dns && [dns.dns1, dns.dns2, dns.dns3].flatMap((server) => server ?? [])
}

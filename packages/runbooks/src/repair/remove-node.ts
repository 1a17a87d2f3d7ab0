import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { membershipLock } from '../cluster/create.ts'
import { block, defineRunbook, listChecks, ok, warn, type NextRun } from '../define-runbook.ts'
import type { ConfiguredGuest, MembershipNow, NodeLiveness, NodeReferences, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { cephCleanUpChecks } from '../shared/node/ceph-removal.ts'
import { checkLostBackups } from '../shared/node/local-backups.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { nodesOffDeclaration, nodeName, nodeOffCheck, nodeBackReason } from '../shared/node/node-off.ts'
import { removeNodeReferenceSteps } from './node-references.ts'
import { minorityChecks, readMinority, restoreQuorumSteps, type Minority } from './quorum-after-removal.ts'
import { suggestDirectoryRemoval } from './remove-directory.ts'
import { hasDisksOn } from './start-elsewhere.ts'
import { upgradeConfiguredGuest } from './upgrade-configured-guest.ts'

const Input = z.object({ node: nodeName })
type Input = z.infer<typeof Input>
type Readings = {
  members: MembershipNow['members'] | null
  quorate: boolean | null
  life: NodeLiveness
  mentions: NodeReferences
  left: readonly ConfiguredGuest[]
  /** The VMIDs of those guests whose disks no online node has. */
  withoutDisks: readonly number[]
  /** Those of them that have no backup either. */
  withoutBackup: readonly number[]
  qdevice: boolean
  /** The cluster has HA resources. */
  hasHa: boolean | null
  minority: Minority | null
  /** About what else leaves with the node. */
  losses: readonly Pick<RunCheck, 'id' | 'level' | 'says'>[]
}

/**
 * Permanently removes a node that is off from the cluster. PVE only removes it from corosync.conf; the lists that refer
 * to it are corrected first, because some of their entries cannot be removed afterwards (docs/dev/pve-behaviour.md §6.11).
 */
export const nodeRemove = defineRunbook<Input, Readings>({
  id: 'node-remove',
  input: Input,
  subject: () => membershipLock,
  locks: ({ node }) => [membershipLock, { kind: 'node', id: node }],
  async read({ node }, pve) {
    const [membership, quorate, life, mentions, left, qdevice] = await Promise.all([
      pve.cluster.membership(),
      pve.cluster.quorate(),
      pve.node.liveness(node),
      pve.node.references(node),
      pve.node.configuredGuests(node),
      pve.cluster.qdevice(),
    ])
    const other = membership?.members.find(({ online }) => online)
    const side = other ? await pve.node.partition(other.name) : null
    // These only select the next steps, so a storage that does not answer must not prevent the removal.
    const withoutDisks = await findWithoutDisks(pve, left, membership?.members ?? []).catch(() => [])
    const withoutBackup: number[] = []
    for (const vmid of withoutDisks)
      if (!(await pve.guest.lastBackup(vmid, other?.name).catch(() => true))) withoutBackup.push(vmid)
    const losses = [...cephCleanUpChecks(node, await pve.safety.cephDaemons()), ...(await checkLostBackups(node, pve))]
    return {
      losses: losses.map((check): RunCheck => ({ ...check, advisory: true })),
      hasHa: (side?.ha.length ?? 0) > 0,
      minority: await readMinority(node, side, pve),
      members: membership && membership.members.map((member) => ({ ...member })),
      quorate,
      life,
      mentions,
      left: left.map((guest) => ({ ...guest })),
      withoutDisks,
      withoutBackup,
      qdevice: qdevice !== null,
    }
  },
  stored: {
    version: 5,
    upgrade: (
      old: Omit<
        WithOptional<Readings, 'hasHa' | 'withoutDisks' | 'withoutBackup' | 'minority' | 'losses'>,
        'mentions'
      > & {
        mentions: WithOptional<Readings['mentions'], 'orphans'>
      },
    ) => ({
      hasHa: null,
      minority: null,
      losses: [],
      withoutDisks: [],
      withoutBackup: [],
      ...old,
      mentions: { orphans: [], ...old.mentions },
      left: old.left.map(upgradeConfiguredGuest),
    }),
  },
  title: ({ node }) => say('remove.title', { node }),
  checks: (input, readings) =>
    readings.members?.some(({ name }) => name === input.node)
      ? listChecks(checksFor(input, readings), readings.losses, readings.minority && minorityChecks(readings.minority))
      : [block('member', say('remove.no-member', input))],
  steps: ({ node }, { mentions, minority }) => [
    ...removeNodeReferenceSteps(node, { ...mentions, storages: [], backups: [] }).map((step) => ({
      ...step,
      guard: async (pve: PveReader) => (await nodeBackReason(pve, [node])) ?? (await step.guard?.(pve)) ?? null,
    })),
    removeStep(node),
    ...(minority ? restoreQuorumSteps(minority) : []),
    // The node's guests use these entries until it has been removed.
    ...removeNodeReferenceSteps(node, { ...mentions, replications: [], rules: [], groups: [] }),
    mentionedStep(node),
  ],
  impact: (input) => ({ downtime: 'none', data: 'none', irreversible: true, says: say('remove.costs', input) }),
  confirm: (input, readings) => declarationOf(input, readings).text,
  declaration: (input, readings) => declarationOf(input, readings).says,
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
  // The node's directory and its SSH key remain, and without guests in the directory no page would mention them.
  next: ({ node }, readings) =>
    readings.left.length === 0 ? [suggestDirectoryRemoval(node)] : nextForGuests(readings),
})

/** Guests that were running come first, and removals last. */
const nextForGuests = (readings: Readings): NextRun[] =>
  readings.left
    .toSorted((a, b) => Number(b.ran === true) - Number(a.ran === true) || Number(a.template) - Number(b.template))
    .flatMap((guest) => leftoverNext(guest, readings))
    .toSorted((a, b) => Number(a.runbook === 'guest-discard') - Number(b.runbook === 'guest-discard'))

const declarationOf = ({ node }: Input, { life, minority }: Readings) =>
  minority
    ? nodesOffDeclaration([node, ...minority.missing.map((other) => other.node)])
    : nodesOffDeclaration([node], life)

async function findWithoutDisks(
  pve: PveReader,
  guests: readonly ConfiguredGuest[],
  members: MembershipNow['members'],
): Promise<number[]> {
  const found: number[] = []
  const online = members.filter((member) => member.online)
  for (const guest of guests) {
    const answers = await Promise.all(online.map(({ name }) => hasDisksOn(pve, guest, name)))
    if (answers.every((hasDisks) => hasDisks === false)) found.push(guest.vmid)
  }
  return found
}

/** Each guest that remains in the node's directory is moved to another node, restored, or removed. */
function leftoverNext(
  { vmid, name, template }: ConfiguredGuest,
  { members, withoutDisks, withoutBackup }: Readings,
): NextRun[] {
  const by = members?.find(({ online }) => online)?.name
  const moved = {
    runbook: 'guest-start-elsewhere' as const,
    input: { vmid },
    title: say('elsewhere.form', { name }),
    ask: true as const,
  }
  if (by === undefined) return template ? [] : [moved]
  const discard: NextRun = { runbook: 'guest-discard', input: { vmid, by }, title: say('delete.title', { name }) }
  const restore: NextRun = {
    runbook: 'guest-restore-elsewhere',
    input: { vmid },
    title: say('restore.form', { name }),
    ask: true,
  }
  if (withoutDisks.includes(vmid)) return template || withoutBackup.includes(vmid) ? [discard] : [restore, discard]
  return [
    template
      ? {
          runbook: 'guest-start-elsewhere' as const,
          input: { vmid, target: by, start: false },
          title: say('elsewhere.title-move', { name, target: by }),
        }
      : moved,
    discard,
  ]
}

function checksFor({ node }: Input, { members, quorate, life, mentions, left, qdevice, hasHa }: Readings): RunCheck[] {
  const remaining = (members ?? []).filter(({ name }) => name !== node).map(({ name }) => name)
  const { services, orphans } = mentions
  return listChecks(
    nodeOffCheck(node, life),
    quorateCheck({ quorate }),
    services.length > 0 && block('ha', say('remove.ha', { node, names: services.join(', ') })),
    left.length === 0
      ? ok('guests', say('remove.no-guests', { node }))
      : warn('guests', say('remove.guests', { names: left.map(({ name }) => name).join(', '), count: left.length })),
    qdevice && warn('qdevice', say('remove.qdevice')),
    hasHa &&
      !qdevice &&
      remaining.length === 2 &&
      warn('two', say('remove.two-with-ha', { names: remaining.join(', ') })),
    orphans.length > 0 && warn('orphans', say('remove.orphans', { node, jobs: orphans.join(', ') })),
    warn('again', say('remove.again', { node })),
  )
}

const isMember = async (pve: PveReader, node: string): Promise<boolean> =>
  (await pve.cluster.membership())?.members.some(({ name }) => name === node) ?? true

function removeStep(node: string): Step {
  return {
    id: 'remove',
    title: say('remove.step', { node }),
    act: pveAct('DELETE /cluster/config/nodes/{node}', {
      path: { node },
      shell: ['pvecm', 'delnode', node],
      asRoot: true,
    }),
    isAlreadyDone: async (pve) => !(await isMember(pve, node)),
    guard: (pve) => nodeBackReason(pve, [node]),
    verify: async (pve) => ((await isMember(pve, node)) ? say('remove.still-member', { node }) : null),
    // A removal that loses quorum cannot release its lock (docs/dev/pve-behaviour.md §6.11).
    retry: async ({ words }) =>
      words.includes('got lock request timeout') ? { says: say('engine.corosync-busy'), afterSec: 20, times: 7 } : null,
    undo: { notPossible: say('remove.undo') },
  }
}

/** Checks once more that nothing refers to the node, because a new reference may have been added meanwhile. */
function mentionedStep(node: string): Step {
  return {
    id: 'lists',
    title: say('remove.lists', { node }),
    act: null,
    async verify(pve): Promise<TranslatableMessage | null> {
      const found = removeNodeReferenceSteps(node, await pve.node.references(node))
      return found[0] ? say('remove.mentioned', { node, count: found.length }) : null
    },
    undo: 'nothing-to-undo',
  }
}

import type { TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { pveAct, type Act } from '../acts.ts'
import { defineRunbook, type NextRun } from '../define-runbook.ts'
import type { MemberNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable, PveUnreachable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { optionWords, shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { isOutputKnown, type OutputLookup, output, text as filled } from '../text.ts'
import { touched } from '../touched.ts'
import { membershipLock } from './create.ts'
import { restoreAfterJoinSteps, backUpAndRemoveSteps } from './guests-to-move-steps.ts'
import { joiningNodeChecks, joinClusterChecks } from './join-checks.ts'
import { JoinSchema, parseNodeLine, joiningNodeTarget, type JoinInput } from './join-input.ts'
import { chooseJoinLinks, readJoin, upgradeJoin, type JoiningNodeReadings, type JoinReadings } from './join-readings.ts'
import { askMember } from './ask-member.ts'
import { renumberedByJoin } from './renumbered.ts'

/** Each joining node with the readings for its turn, in which the nodes before it are already members. */
function arrivalsOf(input: JoinInput, readings: JoinReadings): { input: JoinInput; readings: JoinReadings }[] {
  const members = [...readings.members]
  const inputs = [input, ...input.others.map((other) => ({ ...input, ...parseNodeLine(other) }))]
  return [readings, ...readings.others].map((arrival, index) => {
    const own: JoinReadings = { ...readings, ...arrival, members: [...members] }
    const { joining } = arrival
    if (joining) members.push(memberOf(joining, own))
    return { input: inputs[index] ?? input, readings: own }
  })
}

/**
 * A joining node as a member. It is marked as offline, so that it is not contacted until the run knows that it has
 * joined.
 */
const memberOf = (joining: JoiningNodeReadings, readings: JoinReadings): JoinReadings['members'][number] => ({
  name: joining.name,
  votes: 1,
  links: Object.fromEntries(
    chooseJoinLinks(joining, readings).flatMap(({ number, own }) => (own ? [[number, own.address]] : [])),
  ),
  address: null,
  fingerprint: null,
  online: false,
})

const namesIn = ({ joining, others = [] }: Partial<JoinReadings>): string =>
  [joining, ...others.map((other) => other.joining)].flatMap((node) => node?.name ?? []).join(', ')

/** Suggests new backups. Backups are found by VMID, so a guest with a new VMID has none. */
const backupsAfter = (joining: JoiningNodeReadings | null): NextRun[] =>
  (joining?.luggage?.passengers ?? [])
    .filter(({ guest, vmid }) => guest.vmid !== vmid)
    .map(({ guest: { name }, vmid }) => ({
      runbook: 'guest-backup' as const,
      input: { vmid },
      title: say('backup.title', { name }),
      ask: true as const,
    }))

/** Joins standalone nodes to the cluster, one after the other. */
export const clusterJoin = defineRunbook<JoinInput, JoinReadings>({
  id: 'cluster-join',
  traits: { renumbered: renumberedByJoin },
  input: JoinSchema,
  form: {
    title: 'join.form',
    steps: [
      {
        title: 'join.step-node',
        fields: ['connection', 'address', 'port', 'fingerprint', 'password', 'bring', 'others'],
      },
      { title: 'join.step-cluster', fields: ['clusterPassword'] },
    ],
  },
  subject: () => membershipLock,
  // Locks the VMIDs that a node's guests will have in the cluster, and the node, whose disk may hold their only copies.
  locks: (_, readings) =>
    [readings, ...readings.others].flatMap(({ joining }) => [
      ...(joining ? [{ kind: 'node' as const, id: joining.name }] : []),
      ...(joining?.luggage?.passengers ?? []).map(({ vmid }) => ({ kind: 'guest' as const, id: String(vmid) })),
    ]),
  read: readJoin,
  stored: { version: 3, upgrade: upgradeJoin },
  title: ({ address }, readings) =>
    say('join.title', { node: namesIn(readings) || address, cluster: readings.cluster ?? '?' }),
  checks: (input, readings) => [
    ...joinClusterChecks(readings),
    ...arrivalsOf(input, readings).flatMap((arrival, index) =>
      joiningNodeChecks(arrival.input, arrival.readings).map((check) =>
        index === 0 ? check : { ...check, id: `${check.id}-${index + 1}` },
      ),
    ),
  ],
  steps: (input, readings, known) =>
    arrivalsOf(input, readings).flatMap((arrival) => joinSteps(arrival.input, arrival.readings, known)),
  impact: ({ address }, readings) => ({
    downtime: [readings, ...readings.others].some(({ joining }) =>
      joining?.luggage?.passengers.some(({ guest }) => guest.status !== 'stopped'),
    )
      ? 'restart'
      : 'none',
    data: 'settings',
    says: say(readings.members.length === 1 ? 'join.costs-first' : 'join.costs', {
      node: namesIn(readings) || address,
    }),
  }),
  confirm: (_, readings) => namesIn(readings) || null,
  permissions: [{ privilege: 'Sys.Modify', on: '/', beforeReading: true }],
  next: (_, { members, others, joining }) => [
    ...[joining, ...others.map((other) => other.joining)].flatMap(backupsAfter),
    { runbook: 'cluster-join' as const, input: {}, title: say('join.next'), ask: true as const },
    ...((members.length + others.length) % 2 === 1
      ? [{ runbook: 'qdevice-setup' as const, input: {}, title: say('qdevice.setup-form'), ask: true as const }]
      : []),
  ],
})

const Named = z.object({ joining: z.object({ name: z.string() }).nullable() })

const Joined = z.object({
  runbook: z.literal('cluster-join'),
  input: z.object({ address: z.string(), port: z.number(), others: z.array(z.string()) }),
  facts: Named.extend({ others: z.array(Named) }),
  steps: z.array(z.object({ id: z.string(), proven: z.boolean() })),
})

type JoinedNode = { node: string; host: string; port: number }

/** The nodes that a run has joined to its cluster, with the addresses at which Steward reaches them. */
export function nodesJoinedByRun(run: unknown): JoinedNode[] {
  const { data } = Joined.safeParse(run)
  if (!data) return []
  const { input, facts: readings, steps } = data
  const places = [input, ...input.others.map(parseNodeLine)]
  return [readings, ...readings.others].flatMap(({ joining }, index) => {
    const place = places[index]
    const isIn = steps.some(({ id, proven }) => proven && id === `join-${joining?.name}`)
    return joining && place && isIn ? [{ node: joining.name, host: place.address, port: place.port }] : []
  })
}

type Joining = {
  node: string
  peer: JoinReadings['members'][number]
  links: Readonly<Record<string, string>>
  force: boolean
  isManual: boolean
}

/** The command may wait on the page for hours, and `--force` would discard the guests that were created meanwhile. */
const ifWithoutGuests = `! grep '"type"' /etc/pve/.vmlist && `

/** PVE asks for a second factor only on a terminal (pve-apiclient: src/PVE/APIClient/LWP.pm). */
function joinAct(input: JoinInput, { node, peer, links, force, isManual }: Joining): Act {
  const [hostname, fingerprint] = [peer.address ?? '', peer.fingerprint ?? '']
  const shell = ['pvecm', 'add', hostname, ...optionWords(links), ...(force ? ['--force'] : [])]
  if (isManual)
    return {
      kind: 'person',
      says: say('join.by-hand', { node }),
      // Not `onNodes`: the cluster cannot open the terminal of a node that has yet to join.
      commands: [
        { on: node, lines: [`${force ? ifWithoutGuests : ''}${shellLine([...shell, '--fingerprint', fingerprint])}`] },
      ],
      touches: [touched.cluster],
      noEffects: 'adds a vote, and the node has no guests',
    }
  return pveAct('POST /cluster/config/join', {
    at: { stranger: joiningNodeTarget(input) },
    node,
    parameters: {
      hostname,
      fingerprint,
      password: filled`${input.clusterPassword}`,
      ...links,
      ...(force && { force }),
    },
    shell,
    task: { types: ['clusterjoin'], id: '' },
  })
}

/** `formerLinks`: the addresses of a reinstalled member, which takes its own place again. */
export function joinSteps(
  input: JoinInput,
  readings: JoinReadings,
  known: OutputLookup,
  formerLinks: Readonly<Record<string, string>> | null = null,
): Step[] {
  const { joining, members, cluster } = readings
  const peer = members.find(({ name }) => name === readings.peer)
  if (!joining || !peer) return []
  const { name: node } = joining
  const addresses = { ...memberOf(joining, readings).links, ...formerLinks }
  const links = Object.fromEntries(Object.entries(addresses).map(([number, address]) => [`link${number}`, address]))
  const { luggage: guestsToMove } = joining
  const seers = members.filter(({ online }) => online)
  const joinId = `join-${node}`
  const hasJoined = isOutputKnown(known, output(joinId, 'name'))
  return [
    ...(guestsToMove
      ? backUpAndRemoveSteps(guestsToMove, { node, at: { stranger: joiningNodeTarget(input) }, known, hasJoined })
      : []),
    {
      id: joinId,
      title: say('join.step', { node, cluster: cluster ?? '' }),
      act: joinAct(input, {
        node,
        peer,
        links,
        force: formerLinks !== null,
        isManual: readings.password === 'second-factor',
      }),
      isAlreadyDone: async (pve) => (await isMember(pve, node)) === null,
      // Once the node is listed as a member, it has the cluster's certificate and cannot be asked to join again.
      async guard(pve) {
        const now = await pve.cluster.membership()
        const member = now?.members.find(({ name }) => name === node)
        return now && member ? memberProblem(member, now.quorate) : null
      },
      verify: (pve) => isMember(pve, node),
      outputs: { name: () => Promise.resolve(node) },
      isUnchanged: async (pve) => !(await pve.cluster.membership())?.members.some(({ name }) => name === node),
      // The node's services restart, and the members count its vote before they see it online.
      waitSec: 240,
      undo: { notPossible: say('join.undo', { node }) },
    },
    {
      id: `seen-${node}`,
      title: seers.length === 2 ? say('join.seen-step-both') : say('join.seen-step', { count: seers.length }),
      act: null,
      verify: async (pve) => checkAllMembers(pve, { node, members: seers }),
      waitSec: 120,
      undo: 'nothing-to-undo',
    },
    ...(guestsToMove ? restoreAfterJoinSteps(guestsToMove) : []),
  ]
}

async function isMember(pve: PveReader, node: string): Promise<TranslatableMessage | null> {
  const now = await pve.cluster.membership()
  const member = now?.members.find(({ name }) => name === node)
  return now && member ? memberProblem(member, now.quorate) : say('join.not-member', { node })
}

function memberProblem({ name: node, online, fingerprint }: MemberNow, quorate: boolean): TranslatableMessage | null {
  if (!online) return say('join.not-online', { node })
  // The node's certificate is read last; before that, only the node itself can be reached.
  if (fingerprint === null) return say('join.no-certificate', { node })
  return quorate ? null : say('join.no-quorum-yet')
}

/** Asks each member for its own view; the joining node's answer alone proves nothing. */
async function checkAllMembers(
  pve: PveReader,
  { node, members }: { node: string; members: readonly Pick<MemberNow, 'name'>[] },
): Promise<TranslatableMessage | null> {
  for (const { name } of members) {
    const against = await askMember(pve, name, (there) => isMember(there, node)).catch(async (error: unknown) => {
      // A member that has failed meanwhile must not keep the node's guests from being restored.
      if (error instanceof PveUnreachable && (await pve.node.liveness(name)) !== 'online') return null
      throw error
    })
    if (against) return say('join.not-seen', { node, member: name })
  }
  // The node is a member before its API has restarted with the cluster's certificate.
  return (await pve.node.version(node).catch(nullIfUnreadable)) === null ? say('join.no-certificate', { node }) : null
}

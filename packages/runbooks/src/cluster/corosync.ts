import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import type { Act } from '../acts.ts'
import { onAnyNode } from '../channel/manual-step.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import type { MemberNow, MembershipNow, PveReader } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { touched } from '../touched.ts'
import {
  directEditChecks,
  directEditSteps,
  readDirectEdit,
  upgradeDirectEdit,
  type DirectEditReadings,
} from './corosync-direct-edit.ts'
import {
  changesLinkAddress,
  readCorosyncRestart,
  corosyncRestartChecks,
  corosyncRestartSteps,
  type CorosyncRestartReadings,
} from './corosync-restart.ts'
import {
  editCorosync,
  needsEditByHand,
  memberLinkEntries,
  corosyncConfigVersion,
  type LinkedMember,
} from './corosync-text.ts'
import { membershipLock } from './create.ts'

const Input = z.object({
  members: z
    .array(
      z.object({
        name: nodeName,
        votes: z.number().int().min(0).max(99),
        links: z.record(z.string().regex(/^[0-7]$/), z.string().regex(/^[A-Za-z0-9:][A-Za-z0-9.:-]{0,252}$/)),
      }),
    )
    .min(1)
    .max(32),
})
type Input = z.infer<typeof Input>

/** corosync.conf as read over SSH from the node `at`. */
type File = { at: string; digest: string; text: string }
export type CorosyncEditReadings = {
  members: MembershipNow['members'] | null
  quorate: boolean | null
  /** The `config_version` of corosync.conf. */
  version: number | null
  file: File | null
  /** Requested addresses that the node itself does not report as its own. */
  foreign: readonly { node: string; address: string }[]
  /** Without quorum: the nodes that can be written to one by one. */
  alone: DirectEditReadings | null
  /** Only set if the cluster has quorum and a link gets another address. */
  restart?: CorosyncRestartReadings
  /** The file has lines that SSH access may not write. */
  hasOtherLines: boolean | null
}

/** Changes links and votes in corosync.conf for all members at once, with the next version. */
export const corosyncEdit = defineRunbook<Input, CorosyncEditReadings>({
  id: 'corosync-edit',
  input: Input,
  subject: () => membershipLock,
  read: readCorosyncEdit,
  stored: {
    version: 2,
    upgrade: (old: WithOptional<CorosyncEditReadings, 'hasOtherLines'>) => ({
      hasOtherLines: null,
      ...old,
      alone: old.alone && upgradeDirectEdit(old.alone),
      ...(old.restart && { restart: { ...old.restart, ...upgradeDirectEdit(old.restart) } }),
    }),
  },
  title: () => say('corosync.title'),
  checks: corosyncEditChecks,
  steps: corosyncEditSteps,
  impact: () => ({ ...noImpact, says: say('corosync.costs') }),
  // No node can revert by itself: all need the former text with a higher version, even without quorum.
  revertRun: (_, { members }) =>
    members && {
      runbook: 'corosync-edit',
      input: { members: members.map(({ name, votes, links }) => ({ name, votes, links })) },
      title: say('put-back.title-corosync'),
    },
  confirm: () => 'corosync.conf',
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
})

export async function readCorosyncEdit(input: Input, pve: PveReader): Promise<CorosyncEditReadings> {
  const [membership, shared, { quorate, node }] = await Promise.all([
    pve.cluster.membership(),
    pve.cluster.sharedVersion(),
    sideWithQuorum(pve),
  ])
  const printed = await pve.node.runCommand({ name: 'corosync-read' }, node)
  const members = membership?.members.map((member) => ({ ...member })) ?? null
  const isWritable = printed?.status === 0 && !needsEditByHand(printed.output)
  const file = isWritable ? { at: printed.node, digest: printed.digest, text: printed.output } : null
  // A running corosync may have an older version, and refuses a configuration that is older than the file.
  const version = file ? corosyncConfigVersion(file.text) : membership && Math.max(membership.version, shared ?? 0)
  const alone = members && quorate === false ? await readDirectEdit(input.members, members, pve) : null
  const isMoved = members !== null && !alone && changesLinkAddress(input.members, members)
  const restart = isMoved ? await readCorosyncRestart(input.members, members, pve) : null
  const there = members?.filter(({ name, online }) => (alone ?? restart)?.reached.includes(name) ?? online) ?? []
  const foreign = await findForeign(input, there, pve)
  const hasOtherLines = printed?.status === 0 && !isWritable
  return { members, quorate, version, file, foreign, alone, hasOtherLines, ...(restart && { restart }) }
}

export function corosyncEditSteps(input: Input, readings: CorosyncEditReadings): Step[] {
  return readings.alone
    ? directEditSteps(input.members, readings.alone, changeOf(input, readings, readings.alone.version))
    : [
        writeStep(input, readings),
        ...(readings.restart ? corosyncRestartSteps(input.members, readings.restart) : [onlineStep(readings)]),
      ]
}

/**
 * Finds requested addresses that a node does not have, which would take it out of the cluster. Host names are left for
 * the nodes to resolve.
 */
async function findForeign({ members }: Input, now: readonly MemberNow[], pve: PveReader) {
  const found = members
    .filter(({ name }) => now.some((node) => node.name === name))
    .map(async (member) => {
      const before = now.find(({ name }) => name === member.name)?.links ?? {}
      const fresh = memberLinkEntries(member).filter(
        ([link, address]) => before[link] !== address && /^[\d.]+$|:/.test(address),
      )
      if (fresh.length === 0) return []
      const own = new Set((await pve.node.addresses(member.name)).map(({ address }) => address))
      return fresh.flatMap(([, address]) => (own.has(address) ? [] : [{ node: member.name, address }]))
    })
  return (await Promise.all(found)).flat()
}

const totalOf = (members: readonly { votes: number }[]) => members.reduce((sum, { votes }) => sum + votes, 0)

export function corosyncEditChecks(
  { members: wanted }: Input,
  { members, quorate, file, foreign, alone, restart, hasOtherLines }: CorosyncEditReadings,
): RunCheck[] {
  if (!members) return [block('member', say('corosync.single'))]
  const names = (list: readonly { name: string }[]) => list.map(({ name }) => name).toSorted()
  if (names(wanted).join() !== names(members).join()) return [block('members', say('corosync.members'))]
  const addresses = wanted.flatMap((member) => memberLinkEntries(member).map(([, address]) => address))
  const twice = addresses.find((address, at) => addresses.indexOf(address) !== at)
  const bare = wanted.find(({ links }) => !links['0'])
  const links = new Set(wanted.map((member) => memberLinkEntries(member).length))
  const present = totalOf(wanted.filter(({ name }) => members.some((member) => member.name === name && member.online)))
  const needed = Math.floor(totalOf(wanted) / 2) + 1
  const away = members.filter(({ name, online }) => !((alone ?? restart)?.reached.includes(name) ?? online))
  return listChecks(
    // A node's local file may be wrong although the cluster's file is right.
    alone
      ? directEditChecks(wanted, { members, alone })
      : listChecks(
          quorateCheck({ quorate }),
          changesIn(wanted, members).length === 0 && block('same', say('corosync.same')),
          present >= needed
            ? inform('votes', say('corosync.votes', { present, needed }))
            : block('votes', say('corosync.votes-lost', { present, needed })),
        ),
    restart && corosyncRestartChecks(restart),
    twice !== undefined && block('twice', say('corosync.twice', { address: twice })),
    bare && block('bare', say('corosync.bare', { node: bare.name })),
    foreign.map(({ node, address }) => block(`address-${address}`, say('corosync.foreign', { node, address }))),
    links.size > 1 && warn('uneven', say('corosync.uneven')),
    away.map(({ name }) => warn(`away-${name}`, say('corosync.away', { node: name }))),
    hasOtherLines && warn('lines', say('corosync.other-lines')),
    file && editCorosync(file.text, wanted) === null && block('file', say('corosync.unread')),
  )
}

type Change = Step['change'] & object
function changesIn(wanted: readonly LinkedMember[], members: readonly MemberNow[]): Change {
  return wanted.flatMap((member) => {
    const before = members.find(({ name }) => name === member.name)
    const links = [...new Set([...Object.keys(before?.links ?? {}), ...Object.keys(member.links)])].toSorted()
    const pairs: [string, string | null, string | null][] = [
      ['quorum_votes', before ? String(before.votes) : null, String(member.votes)],
      ...links.map((link): [string, string | null, string | null] => [
        `ring${link}_addr`,
        before?.links[link] ?? null,
        member.links[link] ?? null,
      ]),
    ]
    return pairs.flatMap(([key, from, to]) => (from === to ? [] : [{ what: `${member.name} ${key}`, from, to }]))
  })
}

const changeOf = ({ members: wanted }: Input, { members, version }: CorosyncEditReadings, next: number): Change => [
  ...changesIn(wanted, members ?? []),
  ...(version === null ? [] : [{ what: 'config_version', from: String(version), to: String(next) }]),
]

function writeStep(input: Input, readings: CorosyncEditReadings): Step {
  const { members: wanted } = input
  const { version, file, restart } = readings
  const next = restart?.version ?? (version ?? 0) + 1
  // With the same version, the nodes would disagree after the next start of corosync.
  const isAsRequested = async (pve: PveReader) => {
    const now = await pve.cluster.membership()
    // Until its restart, corosync keeps the former version.
    const written = restart ? await pve.cluster.sharedVersion() : now?.version
    return changesIn(wanted, now?.members ?? []).length === 0 && (written ?? 0) >= next
  }
  return {
    id: 'write',
    title: say('corosync.step'),
    act: actFor(wanted, file, next),
    change: changeOf(input, readings, next),
    isAlreadyDone: isAsRequested,
    guard: async (pve) => (await unchanged(pve, file)) ?? (restart ? armedWatchdogReason(pve) : null),
    verify: async (pve) => ((await isAsRequested(pve)) ? null : say('corosync.not-yet')),
    undo: { notPossible: say('corosync.undo') },
  }
}

function actFor(wanted: readonly LinkedMember[], file: File | null, version: number): Act {
  const content = file && editCorosync(file.text, wanted, version)
  if (file && content !== null)
    return { kind: 'shell', node: file.at, command: { name: 'corosync-replace', digest: file.digest, content } }
  const conf = '/etc/pve/corosync.conf'
  return {
    kind: 'person',
    touches: [touched.cluster],
    noEffects: 'corosync reloads the file without leaving the cluster',
    says: say('corosync.by-hand'),
    risk: say('corosync.costs'),
    // Two commands, so that leaving the editor does not put an unfinished file in place.
    commands: [
      onAnyNode([`cp ${conf} ${conf}.new`, `nano ${conf}.new`]),
      onAnyNode([`cp ${conf} ${conf}.bak`, `mv ${conf}.new ${conf}`]),
    ],
  }
}

/** Finds the side that has quorum, where the file can still be written after a wrong address has split the cluster. */
async function sideWithQuorum(pve: PveReader): Promise<{ quorate: boolean | null; node?: string }> {
  const quorate = await pve.cluster.quorate()
  if (quorate !== null) return { quorate }
  for (const { name } of await pve.cluster.nodes())
    if (await pve.cluster.quorate(name)) return { quorate: true, node: name }
  return { quorate }
}

async function unchanged(pve: PveReader, file: File | null): Promise<TranslatableMessage | null> {
  const quorate = file ? await pve.cluster.quorate(file.at) : (await sideWithQuorum(pve)).quorate
  if (quorate !== true) return say('check.quorum-lost')
  if (!file) return null
  const now = await pve.node.runCommand({ name: 'corosync-read' }, file.at)
  return now?.digest === file.digest ? null : say('corosync.changed')
}

async function armedWatchdogReason(pve: PveReader): Promise<TranslatableMessage | null> {
  const { watched = [] } = (await pve.safety.ha()) ?? {}
  return watched.length === 0 ? null : say('corosync.ha-resets', { nodes: watched.join(', ') })
}

/** Checks that the members stay online. A wrong address takes its node offline within seconds. */
function onlineStep({ members }: CorosyncEditReadings): Step {
  const before = (members ?? []).filter(({ online }) => online).map(({ name }) => name)
  return {
    id: 'heard',
    title: say('corosync.heard'),
    act: null,
    async verify(pve) {
      const now = (await pve.cluster.membership())?.members ?? []
      const lost = before.filter((name) => !now.some((node) => node.name === name && node.online))
      return lost.length === 0 ? null : say('corosync.lost', { nodes: lost.join(', ') })
    },
    waitSec: 60,
    undo: 'nothing-to-undo',
  }
}

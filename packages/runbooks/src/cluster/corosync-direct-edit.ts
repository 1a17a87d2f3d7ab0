import type { RunCheck } from '@steward/contracts'
import type { ManualAct } from '../acts.ts'
import { onAnyNode, onNodes } from '../channel/manual-step.ts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { MemberNow, PveReader } from '../pve-reader.ts'
import { seemsOff } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { touched } from '../touched.ts'
import {
  editCorosync,
  needsEditByHand,
  memberLinkEntries,
  corosyncConfigVersion,
  type LinkedMember,
} from './corosync-text.ts'

/**
 * The readings for editing corosync.conf without quorum. The cluster file system is then read-only, but corosync reads
 * a local copy on each node: all reachable nodes get the same text there, and their corosync is restarted
 * (docs/dev/pve-behaviour.md §6.8).
 */
export type DirectEditReadings = {
  /** Members that Steward can reach. */
  reached: readonly string[]
  /**
   * The new config_version, higher than in every file and every running corosync: an older corosync exits when it meets
   * a newer one.
   */
  version: number
  /** The address of each member on each link, from the file. */
  addresses: readonly { name: string; links: Readonly<Record<string, string>> }[]
  /** The current files and their new text; null without SSH access, when the user edits them by hand. */
  files: { own: readonly { node: string; digest: string }[]; shared: string; text: string } | null
}

export const upgradeDirectEdit = (old: WithOptional<DirectEditReadings, 'addresses'>): DirectEditReadings => ({
  addresses: [],
  ...old,
})

export async function readDirectEdit(
  wanted: readonly LinkedMember[],
  members: readonly MemberNow[],
  pve: PveReader,
): Promise<DirectEditReadings> {
  const lives = await Promise.all(members.map(async ({ name }) => ({ name, life: await pve.node.liveness(name) })))
  const reached = lives.filter(({ life }) => !seemsOff(life)).map(({ name }) => name)
  const running = await Promise.all(reached.map((node) => runningVersion(pve, node)))
  const [shared, ...own] = await Promise.all([
    pve.node.runCommand({ name: 'corosync-read' }, reached[0]),
    ...reached.map((node) => pve.node.runCommand({ name: 'corosync-read', local: true }, node)),
  ])
  const version =
    1 + Math.max(0, ...running, ...[shared, ...own].map((output) => corosyncConfigVersion(output?.output ?? '') || 0))
  const isWritable = shared?.status === 0 && !needsEditByHand(shared.output)
  const text = isWritable ? editCorosync(shared.output, wanted, version) : null
  const files = reached.flatMap((node, at) => {
    const file = own[at]
    return file ? [{ node, digest: file.status === 0 ? file.digest : 'none' }] : []
  })
  const isWhole = shared && text !== null && files.length === reached.length
  const addresses = members.map(({ name, links }) => ({ name, links: { ...links } }))
  return { reached, version, addresses, files: isWhole ? { own: files, shared: shared.digest, text } : null }
}

/** The version that corosync runs with; 0 while it is not running (pve-cluster: src/pmxcfs/confdb.c). */
async function runningVersion(pve: PveReader, node: string): Promise<number> {
  return (await (await pve.at({ node })).cluster.membership())?.version ?? 0
}

export function directEditChecks(
  wanted: readonly LinkedMember[],
  { members, alone }: { members: readonly MemberNow[]; alone: DirectEditReadings },
): RunCheck[] {
  const total = members.reduce((sum, { votes }) => sum + votes, 0)
  const needed = Math.floor(total / 2) + 1
  const present = members.reduce((sum, { name, votes }) => sum + (alone.reached.includes(name) ? votes : 0), 0)
  const before = (name: string) => members.find((member) => member.name === name)
  // With changed votes, one partition of the cluster could gain quorum while the rest is still running.
  const changedVotes = wanted.find(({ name, votes }) => before(name)?.votes !== votes)
  const relinked = wanted.find((member) => numbersOf(member) !== numbersOf(before(member.name)))
  return listChecks(
    warn('quorum', say('corosync-alone.quorum', { nodes: alone.reached.join(', ') })),
    changedVotes && block('revoted', say('corosync-alone.votes', { node: changedVotes.name })),
    relinked && block('relinked', say('corosync-alone.links', { node: relinked.name })),
    present < needed && block('votes', say('corosync-alone.few', { present, needed })),
  )
}
const numbersOf = (member: LinkedMember | undefined) =>
  member
    ? memberLinkEntries(member)
        .map(([link]) => link)
        .join()
    : ''

export function directEditSteps(
  wanted: readonly LinkedMember[],
  alone: DirectEditReadings,
  change: Step['change'],
): Step[] {
  const { files } = alone
  const changed = change === undefined ? {} : { change }
  if (!files) return [{ ...handStep(wanted, alone), ...changed }, awaitQuorumStep(alone), shareStep(shareByHand, alone)]
  const { own, text } = files
  return [
    ...own.map((file, at): Step => ({
      ...writeLocalCorosyncStep(file, text),
      ...(at === 0 ? changed : {}),
      guard: (pve) => stillAlone(pve, own.slice(0, at)),
    })),
    ...own.map(({ node }, at): Step => ({
      ...restartCorosyncStep(node, alone),
      // The lack of quorum is only checked before the first restart, because each restart may bring quorum back.
      guard: async (pve) =>
        (at === 0 ? await stillAlone(pve, own) : null) ??
        ((await hasCorosyncText(pve, node, text)) ? null : say('corosync.changed')),
    })),
    awaitQuorumStep(alone),
    shareStep(
      {
        kind: 'shell',
        node: own[0]?.node ?? '',
        command: { name: 'corosync-replace', digest: files.shared, content: text },
      },
      alone,
    ),
  ]
}

export const hasCorosyncText = async (pve: PveReader, node: string, text: string): Promise<boolean> =>
  (await pve.node.runCommand({ name: 'corosync-read', local: true }, node))?.output.trim() === text.trim()

/** Writes the file that corosync reads on this node. */
export const writeLocalCorosyncStep = ({ node, digest }: { node: string; digest: string }, text: string): Step => ({
  id: `write-${node}`,
  title: say('corosync-alone.write', { node }),
  act: { kind: 'shell', node, command: { name: 'corosync-replace-local', digest, content: text } },
  isAlreadyDone: (pve) => hasCorosyncText(pve, node, text),
  verify: async (pve) => ((await hasCorosyncText(pve, node, text)) ? null : say('corosync.not-yet')),
  undo: { notPossible: say('corosync-alone.undo') },
})

export const restartCorosyncStep = (node: string, wanted: Pick<DirectEditReadings, 'version'>): Step => ({
  id: `restart-${node}`,
  title: say('corosync-alone.restart', { node }),
  act: { kind: 'shell', node, command: { name: 'service-restart', service: 'corosync' } },
  isAlreadyDone: (pve) => runsCorosyncVersion(pve, node, wanted),
  verify: async (pve) =>
    (await runsCorosyncVersion(pve, node, wanted)) ? null : say('corosync-alone.not-running', { node }),
  waitSec: 60,
  undo: 'nothing-to-undo',
})

/**
 * Checks that there is still no quorum. With quorum, a node that starts with a newer file makes corosync exit on the
 * others.
 */
async function stillAlone(pve: PveReader, written: readonly { node: string }[]) {
  if (!(await pve.cluster.membership())?.quorate) return null
  const nodes = written.map(({ node }) => node).join(', ')
  return nodes === '' ? say('corosync-alone.back') : say('corosync-alone.back-late', { nodes })
}

export const runsCorosyncVersion = async (
  pve: PveReader,
  node: string,
  { version }: Pick<DirectEditReadings, 'version'>,
): Promise<boolean> => (await runningVersion(pve, node)) >= version

export const awaitQuorumStep = ({ reached }: Pick<DirectEditReadings, 'reached'>): Step => ({
  id: 'quorate',
  title: say('corosync-alone.heard'),
  act: null,
  async verify(pve) {
    const now = await pve.cluster.membership()
    const lost = reached.filter((name) => !now?.members.some((member) => member.name === name && member.online))
    if (lost.length > 0) return say('corosync-alone.unheard', { nodes: lost.join(', ') })
    return now?.quorate ? null : say('expected.still-none')
  },
  waitSec: 90,
  undo: 'nothing-to-undo',
})

/**
 * Writes the cluster's file too. Otherwise the next change would start from the old text, with a version that corosync
 * has already passed.
 */
const shareStep = (act: Step['act'], { version }: DirectEditReadings): Step => {
  const isShared = async (pve: PveReader) => ((await pve.cluster.sharedVersion()) ?? 0) >= version
  return {
    id: 'share',
    title: say('corosync-alone.share'),
    act,
    isAlreadyDone: isShared,
    guard: async (pve) => ((await pve.cluster.membership())?.quorate ? null : say('check.quorum-lost')),
    verify: async (pve) => ((await isShared(pve)) ? null : say('corosync.not-yet')),
    undo: 'nothing-to-undo',
  }
}

const own = '/etc/corosync/corosync.conf'
const shared = '/etc/pve/corosync.conf'

const shareByHand: ManualAct = {
  kind: 'person',
  touches: [touched.cluster],
  noEffects: 'corosync already runs with this file',
  says: say('corosync-alone.share-by-hand'),
  commands: [onAnyNode([`cp ${own} ${shared}.new && mv ${shared}.new ${shared}`])],
}

/**
 * The manual edit starts from the cluster's file, which is still readable, so all nodes get the same text even if a
 * local copy is broken.
 */
const handStep = (wanted: readonly LinkedMember[], alone: DirectEditReadings): Step => ({
  id: 'write',
  title: say('corosync-alone.write', { node: alone.reached.join(', ') }),
  act: {
    kind: 'person',
    touches: [touched.cluster],
    noEffects: 'the cluster has no quorum to lose',
    says: say('corosync-alone.by-hand', { nodes: alone.reached.join(', ') }),
    risk: say('corosync.costs'),
    commands: [
      onNodes(alone.reached, [
        `test ! -e ${own} || cp -p ${own} ${own}.bak`,
        `sed ${corosyncEditCommands(wanted, alone)} ${shared} > ${own}`,
        'systemctl restart corosync',
      ]),
    ],
  },
  async verify(pve) {
    for (const node of alone.reached)
      if (!(await runsCorosyncVersion(pve, node, alone))) return say('corosync-alone.not-running', { node })
    return null
  },
  undo: { notPossible: say('corosync-alone.undo') },
})

/**
 * The shell edits that give corosync.conf the requested values. They find a node by its address, because in a
 * handwritten file the address may come before the name.
 */
export const corosyncEditCommands = (
  wanted: readonly LinkedMember[],
  { version, addresses }: DirectEditReadings,
): string =>
  [
    `s/^\\([[:space:]]*config_version:\\).*/\\1 ${version}/`,
    ...wanted.flatMap((member) => {
      const before = addresses.find(({ name }) => name === member.name)?.links ?? {}
      return memberLinkEntries(member).flatMap(([link, address]) =>
        before[link] === undefined || before[link] === address
          ? []
          : [
              `s/^\\([[:space:]]*ring${link}_addr:\\)[[:space:]]*${escaped(before[link])}[[:space:]]*$/\\1 ${address}/;t`,
            ],
      )
    }),
  ]
    .map((edit) => `-e '${edit}'`)
    .join(' ')

const escaped = (address: string) => address.replaceAll(/[^A-Za-z0-9:-]/g, String.raw`\$&`)

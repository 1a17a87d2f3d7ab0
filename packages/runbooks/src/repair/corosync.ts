import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { editCorosync, needsEditByHand } from '../cluster/corosync-text.ts'
import { membershipLock } from '../cluster/create.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import type { MemberNow, MembershipNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { touched } from '../touched.ts'

const Input = z.object({ node: nodeName })
type Input = z.infer<typeof Input>
/** The cluster's file, and the node's own if it can be read; `digest` none: it does not exist. */
type Files = { at: string; digest: string; text: string; own: string }
type Readings = {
  members: MembershipNow['members'] | null
  quorate: boolean | null
  files: Files | null
  /** Addresses that the cluster's file gives the node, and that it does not have; null if that is not known. */
  foreign: readonly string[] | null
}

/**
 * Gives the cluster's corosync.conf to a node whose corosync does not start. Corosync reads a local copy, which the
 * cluster file system only writes with quorum, so a wrong copy is never corrected by itself
 * (docs/dev/pve-behaviour.md §6.9).
 */
export const corosyncRepair = defineRunbook<Input, Readings>({
  id: 'corosync-repair',
  input: Input,
  subject: () => membershipLock,
  locks: ({ node }) => [membershipLock, { kind: 'node', id: node }],
  async read({ node }, pve) {
    const [membership, quorate, files] = await Promise.all([
      pve.cluster.membership(),
      pve.cluster.quorate(),
      readFiles(pve, node),
    ])
    const isSure = membership?.quorate ?? false
    const members =
      membership?.members.map((candidate) => ({
        ...candidate,
        online: candidate.online && (isSure || candidate.name !== node),
      })) ?? null
    const member = members?.find(({ name }) => name === node)
    const foreign = member && !member.online ? await findForeign(member, pve) : []
    return { members, quorate, files: files && { ...files }, foreign }
  },
  stored: upgradeWithDefaults(2, { foreign: [] }),
  title: (input) => say('corosync-repair.title', input),
  checks: checksFor,
  steps: (input, { members, files }) =>
    files ? bySsh(input, files, members ?? []) : [byHandStep(input, members ?? [])],
  impact: () => noImpact,
  confirm: ({ node }) => node,
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
})

async function readFiles(pve: PveReader, node: string): Promise<Files | null> {
  const [shared, own] = await Promise.all([
    pve.node.runCommand({ name: 'corosync-read' }),
    pve.node.runCommand({ name: 'corosync-read', local: true }, node),
  ])
  if (shared?.status !== 0 || shared.node === node || !own || needsEditByHand(shared.output)) return null
  return { at: shared.node, digest: shared.digest, text: shared.output, own: own.status === 0 ? own.digest : 'none' }
}

/**
 * The configured addresses that the node does not have; null if it cannot be queried, which is usual here: only its
 * own address still reaches it.
 */
async function findForeign({ name, links }: MemberNow, pve: PveReader): Promise<string[] | null> {
  const own = await pve.node.addresses(name).catch(nullIfUnreadable)
  const addresses = Object.values(links).filter((link) => /^[\d.]+$|:/.test(link))
  return !own?.length || addresses.length === 0
    ? null
    : addresses.filter((link) => !own.some(({ address }) => address === link))
}

/** A node that has lost the others still counts itself as online: only a node with quorum can tell. */
async function isOnlineForOthers(pve: PveReader, node: string): Promise<boolean> {
  const now = await pve.cluster.membership()
  return now !== null && now.quorate && now.members.some(({ name, online }) => name === node && online)
}

function checksFor({ node }: Input, { members, quorate, files, foreign }: Readings): RunCheck[] {
  const member = members?.find(({ name }) => name === node)
  if (!member) return [block('member', say('remove.no-member', { node }))]
  if (member.online) return [block('online', say('off.online', { node }))]
  return listChecks(
    quorateCheck({ quorate }),
    others(members ?? []).length > 0
      ? ok('others', say('corosync-repair.from', { nodes: others(members ?? []).join(', ') }))
      : block('others', say('corosync-repair.nobody')),
    files && editCorosync(files.text, members ?? []) === null && block('file', say('corosync.unread')),
    foreign === null && {
      ...warn(
        'address',
        say('corosync-repair.address-unknown', { node, addresses: Object.values(member.links).join(', ') }),
      ),
      unchecked: true as const,
    },
    // One link is enough for corosync to start.
    (foreign ?? []).map((address) =>
      (foreign?.length === Object.keys(member.links).length ? block : warn)(
        `address-${address}`,
        say('corosync-repair.foreign', { node, address }),
      ),
    ),
    warn('ha', say('service.one-at-a-time', { service: 'corosync' })),
  )
}
const others = (members: MembershipNow['members']) => members.filter(({ online }) => online).map(({ name }) => name)

/**
 * The cluster's file and the node's get the same text with a new version, because corosync exits if it meets another
 * version than its own.
 */
function bySsh({ node }: Input, { at, digest, text, own }: Files, members: MembershipNow['members']): Step[] {
  const content = editCorosync(text, members)
  if (content === null) return []
  const hasNewText = async (pve: PveReader, local: boolean) =>
    (await pve.node.runCommand({ name: 'corosync-read', local }, local ? node : at))?.output.trim() === content.trim()
  const write = (id: string, local: boolean, act: Step['act'], title: TranslatableMessage): Step => ({
    id,
    title,
    act,
    isAlreadyDone: (pve) => hasNewText(pve, local),
    guard: async (pve) => ((await isOnlineForOthers(pve, node)) ? say('off.back', { node }) : null),
    verify: async (pve) => ((await hasNewText(pve, local)) ? null : say('corosync.not-yet')),
    undo: { notPossible: say('corosync.undo') },
  })
  return [
    write(
      'shared',
      false,
      { kind: 'shell', node: at, command: { name: 'corosync-replace', digest, content } },
      say('corosync-repair.version'),
    ),
    write(
      'local',
      true,
      { kind: 'shell', node, command: { name: 'corosync-replace-local', digest: own, content } },
      say('corosync-repair.copy', { node }),
    ),
    {
      ...heard(node),
      id: 'restart',
      title: say('service.step', { service: 'corosync' }),
      act: { kind: 'shell', node, command: { name: 'service-restart', service: 'corosync' } },
      guard: async (pve) => ((await hasNewText(pve, true)) ? null : say('corosync.changed')),
    },
  ]
}

/** The node's own copy of the cluster's file dates from its last contact: another member has the current one. */
const byHandStep = ({ node }: Input, members: MembershipNow['members']): Step => ({
  ...heard(node),
  id: 'copy',
  title: say('corosync-repair.copy', { node }),
  act: {
    kind: 'person',
    touches: [touched.cluster, touched.node(node, 'quorum', 'network')],
    noEffects: 'the node is cut off, so its vote is missing already',
    says: say('corosync-repair.by-hand', { node }),
    risk: say('risk.restart'),
    commands: [
      onNodes(
        [node],
        [
          'test ! -e /etc/corosync/corosync.conf || cp -p /etc/corosync/corosync.conf /etc/corosync/corosync.conf.bak',
          `scp ${source(members)}:/etc/pve/corosync.conf /etc/corosync/corosync.conf`,
          'systemctl restart corosync || journalctl --no-pager -u corosync -n 20',
        ],
      ),
    ],
  },
})

/**
 * Connects as PVE itself does, because only PVE's files have the other nodes' keys (pve-cluster: src/PVE/SSHInfo.pm).
 */
function source(members: MembershipNow['members']): string {
  const member = members.find(({ online }) => online)
  const name = member?.name ?? ''
  const address = member?.address ?? name
  const known = `-o HostKeyAlias=${name} -o UserKnownHostsFile=/etc/pve/nodes/${name}/ssh_known_hosts`
  return `${known} root@${address.includes(':') ? `[${address}]` : address}`
}

const heard = (node: string): Pick<Step, 'isAlreadyDone' | 'verify' | 'waitSec' | 'undo'> => ({
  isAlreadyDone: (pve) => isOnlineForOthers(pve, node),
  verify: async (pve) => ((await isOnlineForOthers(pve, node)) ? null : say('corosync-repair.unheard', { node })),
  waitSec: 60,
  undo: 'nothing-to-undo',
})

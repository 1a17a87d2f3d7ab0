import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import type { Act } from '../acts.ts'
import { commandText } from '../channel/command-text.ts'
import { onAnyNode } from '../channel/manual-step.ts'
import { membershipLock } from '../cluster/create.ts'
import { block, defineRunbook, inform, warn } from '../define-runbook.ts'
import type { ConfiguredGuest, NodeLiveness, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { nodesOffDeclaration, seemsOff, nodeName, nodeOffCheck, nodeBackReason } from '../shared/node/node-off.ts'
import { touched } from '../touched.ts'
import { upgradeConfiguredGuest } from './upgrade-configured-guest.ts'

const Input = z.object({ node: nodeName })
type Input = z.infer<typeof Input>

/** A removed node's directory, as listed over SSH. `digest` is null if the directory does not exist. */
type Folder = { at: string; files: readonly string[]; digest: string | null }
type Readings = {
  isMember: boolean
  quorate: boolean | null
  life: NodeLiveness
  folder: Folder | null
  /** How many SSH keys still let the removed node sign in to the others; null if that is not known. */
  keys: number | null
  left: readonly ConfiguredGuest[]
}

/**
 * Removes the files that a removed node has left in /etc/pve/nodes. Over SSH, only the files that were listed; by hand,
 * the effect is only visible if guests are among them.
 */
export const nodeDirectoryRemove = defineRunbook<Input, Readings>({
  id: 'node-folder-remove',
  input: Input,
  locks: ({ node }) => [
    { kind: 'node', id: node },
    { ...membershipLock, shared: true },
  ],
  async read({ node }, pve) {
    const [membership, quorate, life, folder, keys, left] = await Promise.all([
      pve.cluster.membership(),
      pve.cluster.quorate(),
      pve.node.liveness(node),
      readFolder(pve, node),
      readKeys(pve, node),
      pve.node.configuredGuests(node),
    ])
    return {
      isMember: membership?.members.some(({ name }) => name === node) ?? true,
      quorate,
      life,
      folder: folder && { ...folder },
      keys,
      left: left.map((guest) => ({ ...guest })),
    }
  },
  stored: {
    version: 2,
    upgrade: (old: Readings) => ({ ...old, left: old.left.map(upgradeConfiguredGuest) }),
  },
  title: ({ node }) => say('folder.title', { node }),
  checks: checksFor,
  steps: (input, readings) => [
    ...(readings.folder?.digest === null ? [] : [removeStep(input, readings)]),
    ...(readings.folder && readings.keys ? [keysStep(input, readings.folder)] : []),
  ],
  impact: (_, { left }) => ({
    downtime: left.length > 0 ? 'for-good' : 'none',
    data: left.length > 0 ? 'lost' : 'none',
    says: left.length > 0 ? say('folder.costs') : null,
  }),
  confirm: ({ node }) => nodesOffDeclaration([node]).text,
  declaration: ({ node }, { life }) => nodesOffDeclaration([node], life).says,
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
})

async function readFolder(pve: PveReader, node: string): Promise<Folder | null> {
  const printed = await pve.node.runCommand({ name: 'ghost-list', node })
  if (!printed) return null
  const { node: at, output } = printed
  if (/there is no folder/.test(output)) return { at, files: [], digest: null }
  const digest = /^digest ([0-9a-f]{64})$/m.exec(output)?.[1]
  const files = output.split('\n').flatMap((line) => /^[0-9a-f]{64} {2}(\S.*)$/.exec(line)?.[1] ?? [])
  return printed.status === 0 && digest !== undefined ? { at, files, digest } : null
}

async function readKeys(pve: PveReader, node: string): Promise<number | null> {
  const printed = await pve.node.runCommand({ name: 'ghost-keys', node })
  return printed?.status === 0 ? printed.output.split('\n').filter((line) => line.includes(' root@')).length : null
}

function checksFor({ node }: Input, { isMember, quorate, life, folder, keys, left }: Readings): RunCheck[] {
  if (isMember) return [block('member', say('folder.member', { node }))]
  if (folder?.digest === null && !keys) return [block('folder', say('folder.none', { node }))]
  // The effect would not be visible, so there is a command instead of a run.
  if (!folder && left.length === 0)
    return seemsOff(life)
      ? [{ ...block('folder', say('folder.unseen', { node })), command: `rm -r /etc/pve/nodes/${node}` }]
      : [nodeOffCheck(node, life)]
  return [
    nodeOffCheck(node, life),
    quorateCheck({ quorate }),
    ...left.map(({ vmid, name }) => warn(`guest-${vmid}`, say('folder.guest', { vmid, name }))),
    ...(folder?.files ?? []).map((file) => inform(file, say('folder.file', { file }))),
  ]
}

function removeStep({ node }: Input, { folder }: Readings): Step {
  const isRemoved = async (pve: PveReader) =>
    folder ? (await readFolder(pve, node))?.digest === null : (await pve.node.configuredGuests(node)).length === 0
  return {
    id: 'remove',
    title: say('folder.step', { node }),
    act: actFor(node, folder),
    isAlreadyDone: isRemoved,
    guard: async (pve) => (await nodeBackReason(pve, [node])) ?? (await stillNoMember(pve, node)),
    verify: async (pve) => ((await isRemoved(pve)) ? null : say('folder.still-there', { node })),
    undo: { notPossible: say(folder ? 'folder.undo' : 'folder.undo-hand') },
  }
}

function keysStep({ node }: Input, { at }: Folder): Step {
  const isRemoved = async (pve: PveReader) => (await readKeys(pve, node)) === 0
  return {
    id: 'keys',
    title: say('folder.keys', { node }),
    act: { kind: 'shell', node: at, command: { name: 'ghost-keys-remove', node } },
    isAlreadyDone: isRemoved,
    verify: async (pve) => ((await isRemoved(pve)) ? null : say('folder.keys-there', { node })),
    undo: { notPossible: say('folder.undo-keys') },
  }
}

const keysLine = (node: string) => commandText({ name: 'ghost-keys-remove', node })

const actFor = (node: string, folder: Folder | null): Act =>
  folder?.digest
    ? { kind: 'shell', node: folder.at, command: { name: 'ghost-remove', node, digest: folder.digest } }
    : {
        kind: 'person',
        touches: [{ ...touched.cluster, isDependency: true }],
        noEffects: 'the node is no longer a member',
        says: say('folder.by-hand'),
        risk: say('risk.directory', { node }),
        commands: [
          onAnyNode([`ls -R /etc/pve/nodes/${node}`]),
          onAnyNode([`rm -r /etc/pve/nodes/${node}`, keysLine(node)]),
        ],
      }

async function stillNoMember(pve: PveReader, node: string): Promise<TranslatableMessage | null> {
  return (await pve.cluster.membership())?.members.some(({ name }) => name === node)
    ? say('folder.member', { node })
    : null
}

/** The next run, once the last guest has left the directory of a removed node. */
export const suggestDirectoryRemoval = (node: string) => ({
  runbook: 'node-folder-remove' as const,
  input: { node },
  title: say('folder.title', { node }),
})

import type { ChannelNode, ChannelReply, ChannelState, ContainerAccess } from '@steward/contracts'
import { commandRisk, type ShellCommand } from '@steward/runbooks'
import type { AuditLog } from '../data/store/tables/audit.ts'
import { createSettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import type { SshAccessStore, StoredSshAccess } from '../data/store/tables/ssh-access.ts'
import { AppError } from '../runtime/app-error.ts'
import type { Cluster } from '../clusters/cluster.ts'
import { parseHostInput } from '../clusters/connections/addresses.ts'
import type { Requester } from '../clusters/connections/service.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import { currentVersions, isCommandAvailable, isCommandCurrent, type CommandVersions } from './command-versions.ts'
import { containerSwitches } from './container-switches.ts'
import { createSshConnector, ssh } from './connector.ts'
import { dispatcherDigest } from './dispatcher.ts'
import { interpretExitStatus, type ShellOutcome } from './exit-status.ts'
import { sshSetupCommands } from './install.ts'
import type { SshAddress, SshResult } from './ssh.ts'
import { SshFailure } from './ssh-failure.ts'
import { failureFields, fresh, isUsable, stateOf, unproven } from './stored-access.ts'

/** The route adds `installLine`, because only it knows the address that the browser uses. */
export type SshAccessStatus = Omit<ChannelReply, 'installLine' | 'guestUpdates'>

export type SshAccessService = {
  /** null until an administrator has opened the page for SSH access, which creates the key. */
  publicKey(): Promise<string | null>
  read(cluster: Cluster): Promise<SshAccessStatus>
  /** Unlike `read`, it does not create the key. */
  stateOn(cluster: string, node: string): Promise<ChannelState>
  /** Saves the SSH server's address and reads its host key, without signing in. */
  setUp(cluster: Cluster, node: string, address: SshAddress, actor: Requester): Promise<SshAccessStatus>
  /** Confirms the most recently shown host key, after the user has verified it. */
  confirm(cluster: Cluster, node: string, fingerprint: string, actor: Requester): Promise<SshAccessStatus>
  prove(cluster: Cluster, node: string, actor: Requester): Promise<SshAccessStatus>
  remove(cluster: Cluster, node: string, actor: Requester): Promise<SshAccessStatus>
  /** Follows a node to its new address, where it must present the same host key. */
  moveHost(cluster: Cluster, node: string, hosts: { from: string; to: string }, actor: Requester): Promise<void>
  /** Forgets a node that has left the cluster. It can only rejoin with a new host key and without the dispatcher. */
  forgetNode(cluster: string, node: string): Promise<void>
  /** The nodes on which allowed commands can be run over SSH, each with the commands that are not outdated there. */
  provenNodes(cluster: string): Promise<ReadonlyMap<string, ReadonlySet<string>>>
  /** Runs an allowed command. The result is `by-hand` if it is certain that nothing was sent. */
  send(cluster: string, node: string, command: ShellCommand): Promise<ShellOutcome>
  /** Runs a read-only command, and returns its full output with a digest; null if the node does not respond. */
  ask(cluster: string, node: string, command: ShellCommand): Promise<SshResult | null>
  /** As it is set on the node, even if the commands behind it are outdated; null if that is not known. */
  isSwitchOn(cluster: string, node: string, kind: ContainerAccess): Promise<boolean | null>
}

type Deps = {
  clock: Clock
  store: SshAccessStore
  audit: AuditLog
  /** Returns the address of a node's SSH server if it is known. */
  suggest: (cluster: string, node: string) => SshAddress | null
}

export function createSshAccessService({ clock, store, audit, suggest }: Deps): SshAccessService {
  const { ownKey, publicKey, find, targetOf, runListed, saveResult } = createSshConnector(store)

  async function get(cluster: Cluster, node: string): Promise<StoredSshAccess> {
    const channel = await find(cluster.record.id, node)
    if (!channel) throw new AppError('channel-unknown', `SSH access is not set up for ${node}.`)
    return channel
  }

  const auditor = createSettingsAuditor({ clock, audit })
  const note = (cluster: Cluster, actor: Requester, entry: { action: string; detail: string; ok?: boolean }) =>
    auditor(entry.action, actor, entry.detail, {
      cluster: cluster.record.id,
      ...(entry.ok === false && { outcome: 'failed' }),
    })

  function guess({ record }: Cluster, node: string): SshAddress {
    const known = record.endpoints.find((endpoint) => endpoint.node === node)
    return suggest(record.id, node) ?? { host: known?.host ?? node, port: 22 }
  }

  async function read(cluster: Cluster): Promise<SshAccessStatus> {
    const { publicKey } = await ownKey()
    const stored = (await store.list()).filter((channel) => channel.cluster === cluster.record.id)
    const names = new Set([...nodesOf(cluster), ...stored.map((channel) => channel.node)])
    return {
      publicKey,
      ...sshSetupCommands(publicKey),
      nodes: [...names].toSorted().map((node) => {
        const channel = stored.find((entry) => entry.node === node)
        return channel ? toNode(channel) : offNode(node, guess(cluster, node))
      }),
    }
  }

  return {
    read,
    publicKey,
    async stateOn(cluster, node) {
      const channel = await find(cluster, node)
      return channel ? stateOf(channel) : 'off'
    },
    async setUp(cluster, node, { host: typed, port }, actor) {
      if (!nodesOf(cluster).includes(node)) throw new AppError('not-found', `There is no node ${node}.`)
      const host = parseHostInput(typed)
      const before = await find(cluster.record.id, node)
      // A new address counts as a different server until the user has verified its key.
      const same = before?.host === host && before.port === port
      const channel: StoredSshAccess = {
        ...fresh(cluster.record.id, node, { host, port }),
        hostKey: same ? before.hostKey : null,
        provenDigest: same ? before.provenDigest : null,
        commandVersions: same ? before.commandVersions : {},
      }
      try {
        await store.save({ ...channel, seenHostKey: await (await ssh()).fetchHostKey({ host, port }) })
      } catch (error) {
        if (!(error instanceof SshFailure)) throw error
        if (error.kind === 'refused-address') throw new AppError('address-refused', error.message)
        await store.save({ ...channel, ...failureFields(error) })
      }
      await note(cluster, actor, { action: 'channel-set-up', detail: `${node} ${host}:${port}` })
      return read(cluster)
    },
    async moveHost(cluster, node, { from, to }, actor) {
      const before = await find(cluster.record.id, node)
      if (before?.host !== from) return
      await store.save({ ...before, host: to })
      await note(cluster, actor, { action: 'channel-set-up', detail: `${node} ${to}:${before.port}` })
    },
    async confirm(cluster, node, fingerprint, actor) {
      const channel = await get(cluster, node)
      // Only the key on screen can be confirmed. Either it has changed since, or none was shown.
      if (channel.seenHostKey !== fingerprint)
        throw new AppError('host-key-changed', 'The host key has changed since it was shown. Check it again.', {
          reason: { key: 'host-key-outdated' },
        })
      await store.save({ ...fresh(cluster.record.id, node, channel), hostKey: fingerprint, seenHostKey: fingerprint })
      await note(cluster, actor, { action: 'channel-host-key', detail: `${node} ${fingerprint}` })
      return read(cluster)
    },
    async prove(cluster, node, actor) {
      const channel = await get(cluster, node)
      const target = await targetOf(channel)
      try {
        const { probes, commandVersions } = await (await ssh()).verifySshAccess(target, channel.provenDigest)
        const ok = probes.every((probe) => probe.ok)
        const isCurrent = probes.some(({ what, words }) => what === 'dispatcher' && words.startsWith(dispatcherDigest))
        const proven = ok
          ? { provenAt: unixSeconds(clock), ...(isCurrent && { provenDigest: dispatcherDigest, commandVersions }) }
          : unproven
        await saveResult(channel, { ...proven, probes, problem: null, seenHostKey: channel.hostKey })
        await note(cluster, actor, { action: 'channel-proof', detail: node, ok })
      } catch (error) {
        if (!(error instanceof SshFailure)) throw error
        await saveResult(channel, { ...unproven, probes: [], ...failureFields(error) })
        await note(cluster, actor, { action: 'channel-proof', detail: `${node} ${error.kind}`, ok: false })
        throw new AppError(error.kind === 'host-key-changed' ? 'host-key-changed' : 'channel-away', error.message)
      }
      return read(cluster)
    },
    async remove(cluster, node, actor) {
      await get(cluster, node)
      await store.remove(cluster.record.id, node)
      await note(cluster, actor, { action: 'channel-removed', detail: node })
      return read(cluster)
    },
    async forgetNode(cluster, node) {
      await store.remove(cluster, node)
    },
    async provenNodes(cluster) {
      const own = (await store.list()).filter((channel) => channel.cluster === cluster)
      const availableWith = (installed: CommandVersions) =>
        new Set(Object.keys(currentVersions).filter((name) => isCommandAvailable(name, installed)))
      return new Map(own.filter(isUsable).map(({ node, commandVersions }) => [node, availableWith(commandVersions)]))
    },
    async send(cluster, node, command) {
      const ended = await runListed(cluster, node, command)
      if (ended === null) return { kind: 'by-hand', status: null }
      if (!(ended instanceof SshFailure)) return interpretExitStatus(command, ended)
      return ended.sent ? { kind: 'doubt', words: ended.message, status: null } : { kind: 'by-hand', status: null }
    },
    async ask(cluster, node, command) {
      if (commandRisk(command) !== 'read') throw new Error(`${command.name} is not a read-only command`)
      const ended = await runListed(cluster, node, command)
      return ended instanceof SshFailure ? null : ended
    },
    async isSwitchOn(cluster, node, kind) {
      const ended = await runListed(cluster, node, containerSwitches[kind].query, isCommandCurrent)
      return ended === null || ended instanceof SshFailure ? null : ended.output.trim() === 'yes'
    },
  }
}

function nodesOf(cluster: Cluster): string[] {
  const clusterState = cluster.anyPoller()?.clusterState()
  return [...(clusterState?.nodes.keys() ?? [])]
}

function toNode(channel: StoredSshAccess): ChannelNode {
  const { node, host, port, user, hostKey, seenHostKey, provenAt, probes, problem } = channel
  return {
    node,
    host,
    port,
    user,
    hostKey,
    provenAt,
    probes,
    problem,
    state: stateOf(channel),
    seenHostKey: seenHostKey === hostKey ? null : seenHostKey,
  }
}

const offNode = (node: string, address: SshAddress): ChannelNode => ({
  node,
  state: 'off',
  ...address,
  user: 'root',
  hostKey: null,
  seenHostKey: null,
  provenAt: null,
  probes: [],
  problem: null,
})

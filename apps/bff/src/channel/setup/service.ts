import {
  containerAccessKinds,
  type ConsoleReply,
  type ContainerAccess,
  type NodeRow,
  type SshSetupAction,
  type SshSetupPlan,
  type SshSetupResult,
} from '@steward/contracts'
import type { TicketAuth } from '@steward/pve-client'
import type { PostponedSshSetups } from '../../data/store/tables/ssh-access.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Requester } from '../../clusters/connections/service.ts'
import type { ConsoleProxy } from '../../pve/pass-through/consoles.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { OnClusterRemoved } from '../../runtime/cluster-removal.ts'
import type { Log } from '../../runtime/log.ts'
import { encodeForTerminal, installScript } from '../install.ts'
import { stateOf } from '../stored-access.ts'
import { planSetup, type SetupRequest } from './plan.ts'
import { createTerminalOutput, type TerminalOutput } from './terminal-output.ts'
import { createNodeVerifier, type VerifierDeps } from './verify-node.ts'

type Starter = Requester & { cluster: Cluster; auth: TicketAuth; session: string }
type Setup = { action: SshSetupAction; node: string; targets: readonly string[] }

/** Installs, updates and removes SSH access through a node's terminal (docs/dev/decisions/0029). */
export type SshSetupService = {
  plan(cluster: Cluster, request: SetupRequest, ownAddress: string | null): Promise<SshSetupPlan>
  /** Steward types no command there. It only sends the script once the user's command asks for it. */
  open(starter: Starter, setup: Setup): Promise<ConsoleReply>
  /** Verifies the nodes, once. Closing the terminal does that too. */
  finish(starter: Starter, console: string): Promise<SshSetupResult>
  /** The nodes with an outdated script, and those that have missed an installation or removal. */
  unfinished(cluster: Cluster): Promise<Record<SshSetupAction | 'outdated', string[]>>
}

type Deps = VerifierDeps & {
  log: Log
  consoles: ConsoleProxy
  auditSettings: SettingsAuditor
  onClusterRemoved: OnClusterRemoved
  onFinished: (cluster: Cluster) => Promise<void>
}

/** A result stays available after its terminal has closed, until this many newer ones were opened. */
const keptSetups = 32

const membersOf = (cluster: Cluster): NodeRow[] =>
  [...(cluster.anyPoller()?.clusterState().nodes.values() ?? [])].filter(({ ghost }) => !ghost)

function requireRoot({ user }: Starter): void {
  if (user !== 'root@pam') throw new AppError('forbidden', 'Only root@pam can set up SSH access in the terminal.')
}

export function createSshSetupService(deps: Deps): SshSetupService {
  const { log, store, channel, consoles, auditSettings, onFinished } = deps
  const verifyNode = createNodeVerifier(deps)
  const setups = new Map<string, { session: string; finish: () => Promise<SshSetupResult> }>()
  const storedOf = async ({ record }: Cluster) => (await store.list()).filter(({ cluster }) => cluster === record.id)
  deps.onClusterRemoved((cluster) => store.postponed(cluster).save(null))

  /** Drops what has been done meanwhile, also by hand. */
  async function updatePostponed(cluster: Cluster, added: PostponedSshSetups = {}): Promise<PostponedSshSetups> {
    const setting = store.postponed(cluster.record.id)
    const stored = await storedOf(cluster)
    const before = (await setting.read()) ?? {}
    const left = Object.entries({ ...before, ...added }).filter(
      ([name, action]) => stored.some(({ node }) => node === name) === (action === 'remove'),
    )
    const postponed = Object.fromEntries(left)
    if (JSON.stringify(postponed) !== JSON.stringify(before)) await setting.save(left.length > 0 ? postponed : null)
    return postponed
  }

  async function readContainerAccess(cluster: string, { name, state }: NodeRow): Promise<ContainerAccess[] | null> {
    if (state === 'offline') return null
    const answers = await Promise.all(containerAccessKinds.map((kind) => channel.isSwitchOn(cluster, name, kind)))
    if (answers.every((answer) => answer === null)) return null
    return containerAccessKinds.filter((_, index) => answers[index])
  }

  async function verify(actor: Starter, { action, targets }: Setup, output: TerminalOutput): Promise<SshSetupResult> {
    const { cluster } = actor
    const nodes = await Promise.all(
      targets.map(async (node) => {
        const report = output.reportOf(node, action)
        await auditSettings('channel-script', actor, `${node}: ${report.message}`, {
          cluster: cluster.record.id,
          outcome: report.isDone ? 'done' : 'failed',
        })
        return { node, ...(await verifyNode[action]({ cluster, node, report, actor })) }
      }),
    )
    if (nodes.some(({ outcome }) => outcome !== 'script-failed')) {
      const offline = membersOf(cluster).flatMap(({ name, state }) => (state === 'offline' ? name : []))
      await updatePostponed(cluster, Object.fromEntries([...targets, ...offline].map((node) => [node, action])))
    }
    await onFinished(cluster)
    return { nodes }
  }

  return {
    async plan(cluster, request, address) {
      const members = membersOf(cluster)
      // First, because asking a node also shows whether it still accepts the key.
      const enabled = await Promise.all(members.map((member) => readContainerAccess(cluster.record.id, member)))
      const { publicKey, nodes } = await channel.read(cluster)
      const [stored, postponed] = [await storedOf(cluster), await updatePostponed(cluster)]
      const known = nodes.flatMap((access) => {
        const member = members.find(({ name }) => name === access.node)
        if (!member) return []
        return {
          ...access,
          nodeState: member.state,
          containerAccess: enabled[members.indexOf(member)] ?? null,
          digest: stored.find(({ node }) => node === access.node)?.provenDigest ?? null,
          postponed: postponed[access.node] ?? null,
        }
      })
      return planSetup(known, request, { publicKey, address })
    },
    async open(starter, setup) {
      requireRoot(starter)
      const { cluster, session, user, auth } = starter
      for (const node of [setup.node, ...setup.targets])
        if (!membersOf(cluster).some(({ name }) => name === node))
          throw new AppError('not-found', `There is no node ${node}.`)
      const { publicKey } = await channel.read(cluster)
      let output: TerminalOutput | null = null
      let result: Promise<SshSetupResult> | null = null
      const finish = async () => (output?.hasStarted() ? (result ??= verify(starter, setup, output)) : { nodes: [] })
      const opened = await consoles.open({
        api: cluster.api(auth),
        session,
        cluster: cluster.record.id,
        user,
        subject: { kind: 'node', node: setup.node },
        isText: true,
        observe(type) {
          output = createTerminalOutput(() => type(encodeForTerminal(installScript(publicKey))))
          return {
            onOutput: (data) => output?.add(data),
            onClose: () => void finish().catch((err: unknown) => log.warn({ err }, 'SSH access could not be verified')),
          }
        },
      })
      setups.set(opened.console, { session, finish })
      for (const id of [...setups.keys()].slice(0, -keptSetups)) setups.delete(id)
      return opened
    },
    async finish(starter, console) {
      requireRoot(starter)
      const setup = setups.get(console)
      if (setup?.session !== starter.session) throw new AppError('not-found', 'There is no such terminal.')
      return setup.finish()
    },
    async unfinished(cluster) {
      const [stored, postponed] = [await storedOf(cluster), await updatePostponed(cluster)]
      const names = membersOf(cluster)
        .map(({ name }) => name)
        .toSorted()
      const isOutdated = (node: string) => stored.some((entry) => entry.node === node && stateOf(entry) === 'outdated')
      return {
        install: names.filter((node) => postponed[node] === 'install'),
        remove: names.filter((node) => postponed[node] === 'remove'),
        outdated: names.filter((node) => isOutdated(node) && postponed[node] !== 'remove'),
      }
    },
  }
}

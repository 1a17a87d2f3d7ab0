import type { SshSetupAction, SshSetupResult } from '@steward/contracts'
import { isLoopback } from '@steward/pve-format'
import type { SshAccessStore } from '../../data/store/tables/ssh-access.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Requester } from '../../clusters/connections/service.ts'
import { AppError } from '../../runtime/app-error.ts'
import { createSshConnector, ssh } from '../connector.ts'
import type { SshAccessService } from '../service.ts'
import type { SshAddress, SshTarget } from '../ssh.ts'
import { SshFailure } from '../ssh-failure.ts'
import { fresh } from '../stored-access.ts'
import type { NodeReport } from './terminal-output.ts'

export type VerifierDeps = { store: SshAccessStore; channel: SshAccessService }
type Subject = { cluster: Cluster; node: string; report: NodeReport; actor: Requester }
type Outcome = Omit<SshSetupResult['nodes'][number], 'node'>

const done: Outcome = { outcome: 'done', message: '' }
const untested: Outcome = { ...done, isUntested: true }

function asFailure(error: unknown): SshFailure {
  if (error instanceof SshFailure) return error
  throw error
}

/** The address of PVE's API may be a reverse proxy, and the cluster's own may be in a separate network. */
function hostsOf(cluster: Cluster, node: string): string[] {
  const { endpoints } = cluster.record
  // Addresses that are learned through loopback are not contacted (decision 0005).
  if (endpoints.every(({ host }) => isLoopback(host))) return [...new Set(endpoints.map(({ host }) => host))]
  const nodes = cluster.anyPoller()?.clusterState().nodes
  const own = endpoints.filter((endpoint) => endpoint.node === node || nodes?.size === 1).map(({ host }) => host)
  return [...new Set([...own, nodes?.get(node)?.address ?? own[0] ?? node])]
}

async function findServer(addresses: readonly SshAddress[], hostKey: string): Promise<SshAddress | undefined> {
  for (const address of addresses)
    if ((await (await ssh()).fetchHostKey(address).catch(asFailure)) === hostKey) return address
  return addresses[0]
}

/** Only a refused sign-in proves that the key is gone. */
async function testRemoval(target: SshTarget): Promise<Outcome> {
  const session = await (await ssh()).openSsh(target).catch(asFailure)
  if (session instanceof SshFailure)
    return session.kind === 'key-refused' ? done : { ...untested, message: session.message }
  session.close()
  return { outcome: 'test-failed', message: '' }
}

/** Checks over SSH what the install script has reported for a node, and stores the result. */
export function createNodeVerifier({
  store,
  channel,
}: VerifierDeps): Record<SshSetupAction, (subject: Subject) => Promise<Outcome>> {
  const { find, targetOf } = createSshConnector(store)
  return {
    async install({ cluster, node, report: { isDone, mayHaveRun, hostKey, ports, message }, actor }) {
      const { id } = cluster.record
      const known = await find(id, node)
      const found = hostsOf(cluster, node).flatMap((host) => ports.map((port) => ({ host, port })))
      const address = isDone && hostKey && (await findServer(known?.hostKey ? [known, ...found] : found, hostKey))
      if (!address) {
        // The key may be on the node. An entry without a host key is never used, but removal and disconnecting name it.
        if (mayHaveRun && !known)
          await store.save(fresh(id, node, { host: hostsOf(cluster, node)[0] ?? node, port: 22 }))
        return { outcome: 'script-failed', message }
      }
      const { host, port } = address
      const before = (await find(id, node)) ?? fresh(id, node, address)
      // A confirmed key is never replaced here. The test then fails, and the user compares the new one.
      await store.save({ ...before, host, port, hostKey: before.hostKey ?? hostKey, seenHostKey: null })
      try {
        const tested = (await channel.prove(cluster, node, actor)).nodes.find((entry) => entry.node === node)
        if (tested?.state === 'proven') return done
        const failed = tested?.probes.find(({ ok }) => !ok) ?? tested?.probes[0]
        return { outcome: 'test-failed', message: failed ? `${failed.what}: ${failed.words}` : '' }
      } catch (error) {
        if (!(error instanceof AppError)) throw error
        if (error.code === 'host-key-changed') return { outcome: error.code, message: '' }
        return { outcome: 'test-failed', message: `${host}:${port}: ${error.message}` }
      }
    },
    async remove({ cluster, node, report, actor }) {
      if (!report.isDone) return { outcome: 'script-failed', message: report.message }
      const known = await find(cluster.record.id, node)
      if (!known) return untested
      const result = known.hostKey === null ? untested : await testRemoval(await targetOf(known))
      // An untested removal counts too, or a node whose SSH port is closed could never be removed.
      if (result.outcome === 'done') await channel.remove(cluster, node, actor)
      return result
    },
  }
}

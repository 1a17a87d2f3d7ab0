import type { Reinstallation, SetupNode } from '@steward/contracts'
import { createApi, createTransport } from '@steward/pve-client'
import type { StoredEndpoint } from '../../data/store/tables/connections.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { signInAdmin } from '../../clusters/connections/reading-account-service.ts'
import type { ConnectionService, Credentials, Requester } from '../../clusters/connections/service.ts'
import type { SettingsSaver } from './saver.ts'
import { endpointOf, probeInstallation } from './sightings.ts'

type Deps = {
  connections: Pick<ConnectionService, 'planReader' | 'repin' | 'makeReader'>
  settingsSaver: Pick<SettingsSaver, 'identifyNow'>
  config: { setupNode: SetupNode | null }
}

/** The root of the new installation becomes Steward's administrator, so only the former root or Steward's owner may allow it. */
function assertMayReconnect({ isTerminal, rootTicket }: Requester): void {
  if (!isTerminal && !rootTicket)
    throw new AppError('proof-needed', 'This needs a session of root@pam, or the code from Steward’s log.')
}

async function findSingleNode(cluster: Cluster) {
  const known = cluster.installations.all().at(-1)
  const endpoint = known && !known.marks.isMember && endpointOf(cluster, known)
  return endpoint ? { node: known.node, endpoint, seen: await probeInstallation(endpoint, known) } : null
}

export async function readReinstallation(
  { connections, config }: Deps,
  cluster: Cluster,
  actor: Requester,
): Promise<Reinstallation> {
  const found = await findSingleNode(cluster)
  if (!found || found.seen?.isAnother === false) return { state: 'none' }
  assertMayReconnect(actor)
  const { node, endpoint, seen } = found
  const address = `${endpoint.host}:${endpoint.port}`
  if (!seen) return { state: 'unreachable', node, address }
  return {
    state: 'reinstalled',
    node,
    address,
    fingerprint: seen.fingerprint,
    isConfirmed: [endpoint.fingerprint, config.setupNode?.fingerprint].includes(seen.fingerprint),
    savedAt: (await cluster.installations.toRebuild(node, false))?.savedAt ?? null,
    calls: connections.planReader(cluster.record.id),
  }
}

/** Confirming a certificate ends all sessions, so a wrong password or name has to show before that. */
export async function tryNewInstallation(
  node: string,
  { host, port, fingerprint }: Pick<StoredEndpoint, 'host' | 'port' | 'fingerprint'>,
  root: Credentials,
): Promise<void> {
  const transport = createTransport({ endpoints: [{ name: node, host, port, fingerprint }], isAllowedAddress })
  try {
    const { auth } = await signInAdmin({ transport }, root)
    const found = (await createApi(transport, auth).call('nodes', {})).data.map((row) => row.node).join(', ')
    if (found !== node)
      throw new AppError(
        'bad-input',
        `The new installation is ${found}. A rebuild needs a single node named ${node}.`,
        {
          reason: { key: 'node-renamed', params: { node, found } },
        },
      )
  } finally {
    await transport.close()
  }
}

/** Trusts the new installation of a single node, and creates the reading account there. */
export async function reconnect(
  { connections, settingsSaver }: Deps,
  cluster: Cluster,
  { fingerprint, password }: { fingerprint: string; password: string },
  actor: Requester,
): ReturnType<ConnectionService['makeReader']> {
  assertMayReconnect(actor)
  const found = await findSingleNode(cluster)
  if (found?.seen === null) throw new AppError('pve-away', `${found.node} does not answer.`)
  if (!found?.seen.isAnother) throw new AppError('not-found', 'This is no single node that was reinstalled.')
  const { id } = cluster.record
  const endpoint = { ...found.endpoint, fingerprint }
  const root = { username: 'root', realm: 'pam', password }
  await tryNewInstallation(found.node, endpoint, root)
  await connections.repin(id, endpoint, actor)
  const made = await connections.makeReader(id, root, actor)
  if (made.ok) await settingsSaver.identifyNow(cluster, found.node)
  return made
}

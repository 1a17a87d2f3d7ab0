import { probeCertificate } from '@steward/pve-client'
import type { StoredConnection, StoredEndpoint } from '../../data/store/tables/connections.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { serverLoadOf, assertRoomForCluster } from '../capacity.ts'
import type { Cluster } from '../cluster.ts'
import { trustAddress, trustCertificate, type TrustedEndpoint } from './address-trust.ts'
import {
  parseAddressInput,
  findClusterByFingerprint,
  dropUnfinishedConnection,
  reserveClusterId,
  parseHostInput,
  assertIsProxmox,
  assertNodeNotConnected,
  assertClusterNameFree,
} from './addresses.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'
import type { Requester, AddressService, ConnectionDeps, ConnectionAuditor } from './service.ts'

/** A cluster's addresses and their trusted certificates. */
export function createAddressService(deps: ConnectionDeps, note: ConnectionAuditor): AddressService {
  const { registry, clock } = deps

  /** Announces a changed address, because users must know before they enter their passwords there. */
  async function announce(
    what: 'moved' | 'certificate',
    cluster: Cluster,
    trusted: readonly TrustedEndpoint[],
    actor: Requester,
  ) {
    const moved = trusted.find(({ isUserConfirmed }) => isUserConfirmed)
    if (!moved) return
    const { host, port } = moved.endpoint
    await cluster.noteNews({ what, at: unixSeconds(clock), by: actor.user, address: `${host}:${port}` })
    await deps.onMoved(cluster.record.id)
  }

  return {
    async probe(address, joins = false) {
      const target = parseAddressInput(address)
      const { trustedBySystem, ...seen } = await probeCertificate({ ...target, isAllowedAddress })
      if (!joins) assertNodeNotConnected(registry, seen.fingerprint)
      return {
        ...target,
        known: findClusterByFingerprint(registry, seen.fingerprint)?.record.name ?? null,
        certificate: {
          ...seen,
          validFrom: Math.floor(Date.parse(seen.validFrom) / 1000),
          validTo: Math.floor(Date.parse(seen.validTo) / 1000),
          trusted: trustedBySystem,
        },
        compareCommand:
          'openssl x509 -noout -fingerprint -sha256 -in "$(test -e /etc/pve/local/pveproxy-ssl.pem && echo /etc/pve/local/pveproxy-ssl.pem || echo /etc/pve/local/pve-ssl.pem)"',
      }
    },
    async create({ host: typed, port, trust, name }, actor) {
      const host = parseHostInput(typed)
      if (trust !== 'system') assertNodeNotConnected(registry, trust)
      assertClusterNameFree(registry, name ?? host)
      assertRoomForCluster(serverLoadOf(registry.all()))
      const endpoint: StoredEndpoint = {
        node: null,
        host,
        port,
        fingerprint: trust === 'system' ? null : trust,
        from: trust === 'system' ? 'system' : 'person',
      }
      await assertIsProxmox(endpoint)
      await dropUnfinishedConnection(registry, endpoint)
      const id = reserveClusterId(registry, name ?? host)
      const cluster = await registry.add({
        id,
        name: name ?? host,
        createdAt: unixSeconds(clock),
        reading: null,
        token: null,
        madeReader: false,
        endpoints: [endpoint],
      })
      await cluster.noteNews({ what: 'added', at: unixSeconds(clock), by: actor.user, address: `${host}:${port}` })
      await note(
        { cluster: id, action: 'connection-created', outcome: 'done', detail: `${host}:${port} ${trust}` },
        actor,
      )
      return cluster.connection()
    },
    async update(id, change, actor) {
      const before = registry.get(id)
      if (change.name !== undefined) assertClusterNameFree(registry, change.name, id)
      // Checked before it is stored: an invalid address would keep Steward from starting again.
      const requested = change.endpoints?.map((next) => ({ ...next, host: parseHostInput(next.host) }))
      const trusted: TrustedEndpoint[] = []
      for (const next of requested ?? []) {
        const same = before.record.endpoints.find((item) => item.host === next.host && item.port === next.port)
        const { proof } = change
        trusted.push(
          same
            ? { endpoint: same, isUserConfirmed: false }
            : await trustAddress(next, { cluster: before, proof, useCode: deps.useCode }),
        )
      }
      const endpoints = requested && trusted.map(({ endpoint }) => endpoint)
      if (endpoints?.length === 0)
        throw new AppError('bad-input', 'A cluster needs at least one address.', {
          reason: { key: 'no-address' },
          fields: { endpoints: 'at least one' },
        })
      const cluster = await registry.change(id, {
        ...(change.name === undefined ? {} : { name: change.name }),
        ...(endpoints ? { endpoints: [...endpoints, ...removedOf(before.record, endpoints)] } : {}),
      })
      await note(
        {
          cluster: id,
          action: 'connection-changed',
          outcome: 'done',
          detail: endpoints ? endpoints.map((item) => `${item.host}:${item.port}`).join(', ') : (change.name ?? ''),
        },
        actor,
      )
      await announce('moved', cluster, trusted, actor)
      return cluster.connection()
    },
    async repin(id, { host, port, fingerprint, proof }, actor) {
      const before = registry.get(id)
      const held = before.record.endpoints.find((item) => item.host === host && item.port === port)
      if (!held) throw new AppError('not-found', `${host}:${port} is not an address of this cluster.`)
      const isTerminal = actor.isTerminal ?? false
      const trusted = await trustCertificate(held, fingerprint, {
        cluster: before,
        proof,
        useCode: deps.useCode,
        isTerminal,
        rootTicket: actor.rootTicket ?? null,
      })
      const endpoints = before.record.endpoints.map((item) => (item === held ? trusted.endpoint : item))
      const cluster = await registry.change(id, { endpoints })
      await note(
        { cluster: id, action: 'certificate-confirmed', outcome: 'done', detail: `${host}:${port} ${fingerprint}` },
        actor,
      )
      await announce('certificate', cluster, [trusted], actor)
      return cluster.connection()
    },
    async moveHost(id, { from, to }, actor) {
      const { endpoints } = registry.get(id).record
      const isMoved = ({ host, fingerprint }: StoredEndpoint) => host === from && fingerprint !== null
      if (!endpoints.some(isMoved)) return
      await registry.change(id, { endpoints: endpoints.map((item) => (isMoved(item) ? { ...item, host: to } : item)) })
      await note({ cluster: id, action: 'connection-changed', outcome: 'done', detail: `${from} → ${to}` }, actor)
    },
    async takeIn(id, { node, host, port }, actor) {
      const cluster = registry.get(id)
      const isThere = (item: StoredEndpoint) => item.host === host && item.port === port
      const reported = (await cluster.reader()?.call('nodes', {}))?.data.find((row) => row.node === node)
      if (!reported?.ssl_fingerprint) return
      const { endpoints } = cluster.record
      const joined: StoredEndpoint = { node, host, port, fingerprint: reported.ssl_fingerprint, from: 'cluster' }
      await registry.change(id, {
        endpoints: [...endpoints.filter((item) => item.node !== node && !isThere(item)), joined],
      })
      const own = registry.all().find(({ record }) => record.id !== id && record.endpoints.every(isThere))
      if (!own) return
      const detail = `${own.record.name} joined ${cluster.record.name}`
      await note({ cluster: own.record.id, action: 'connection-removed', outcome: 'done', detail }, actor)
      await registry.remove(own.record.id)
      await deps.onRemoved(own.record.id)
    },
  }
}

/** Removed nodes no longer count as addresses of the cluster, but are still watched. */
const removedOf = ({ endpoints }: StoredConnection, chosen: readonly StoredEndpoint[]) =>
  endpoints.filter((endpoint) => endpoint.removedAt !== undefined && !chosen.includes(endpoint))

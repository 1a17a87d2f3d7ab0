import { createHash } from 'node:crypto'
import type { PveReader } from '@steward/runbooks'
import type { InstallationMarks, NodeInstallation } from '../../data/store/tables/saved-settings.ts'

/**
 * The id of the PVE certificate authority in an issuer. Each installation of PVE creates its own authority with a
 * random id, and a node that joins gets the cluster's (pve-cluster: src/PVE/Cluster/Setup.pm, gen_pveca_cert). Null for
 * any other issuer.
 */
export const certificateAuthorityId = (issuer: string): string | null =>
  issuer.includes('O=PVE Cluster Manager CA') ? (/\bOU=([\w-]+)/.exec(issuer)?.[1] ?? null) : null

export const hashToken = (token: string): string => createHash('sha256').update(token).digest('base64url').slice(0, 12)

export async function readMarks(pve: Pick<PveReader, 'get'>, node: string, token: string): Promise<InstallationMarks> {
  const certificates = await pve.get('/nodes/{node}/certificates/info', { node })
  const named = (name: string) => certificates.find(({ filename }) => filename === name)
  return {
    authority: certificateAuthorityId(named('pve-root-ca.pem')?.subject ?? ''),
    certificate: named('pve-ssl.pem')?.fingerprint ?? null,
    serverId: (await pve.get('/nodes/{node}/subscription', { node })).serverid ?? null,
    token: hashToken(token),
    isMember: (await pve.get('/cluster/status')).some(({ type }) => type === 'cluster'),
  }
}

/**
 * PVE has no ID of an installation, so two of three signs must agree. Each alone has a harmless cause: certificates are
 * renewed, the server ID follows the SSH host key or an upgrade, and another machine may have borrowed the address.
 */
export function isAnotherInstallation(
  { marks: before, sightedAt }: Pick<NodeInstallation, 'marks' | 'sightedAt'>,
  now: InstallationMarks,
): boolean {
  const differs = (key: keyof InstallationMarks) =>
    before[key] !== null && now[key] !== null && before[key] !== now[key]
  // A member is back under the cluster's CA. A single node that only made a new CA still accepts the token.
  const hadOwnAuthority = now.isMember
    ? before.isMember && sightedAt !== null
    : differs('authority') && differs('token')
  return [differs('certificate'), differs('serverId'), hadOwnAuthority].filter(Boolean).length >= 2
}

import type { PveVersion } from '../world/description.ts'
import { isSince } from '../world/pve-versions.ts'
import type { CallSchema, ParamSchema } from './call-types.ts'

/** Calls that are missing in PVE 8.4. The table itself is that of 9.2. */
const since9 = [
  /\/cluster\/bulk-action/,
  /\/cluster\/ha\/rules/,
  /\/cluster\/ha\/status\/(?:dis)?arm-ha/,
  /\/oci-registry|query-oci/,
  /\/nodes\/\{node\}\/(?:qemu|lxc)\/\{vmid\}\/dbus-vmstate/,
  /^GET \/nodes\/\{node\}\/lxc\/\{vmid\}\/migrate/,
]

/** Parameters that are missing in PVE 8.4. */
const parametersSince9: Readonly<Record<string, readonly string[]>> = {
  'PUT /access/users/{userid}/token/{tokenid}': ['delete', 'regenerate'],
}

/** Parameters that PVE 9.3 has added to the table. */
const parametersSince93: Readonly<Record<string, Readonly<Record<string, ParamSchema>>>> = {
  'POST /nodes/{node}/qemu': { 'allow-identity-mismatch': { type: 'boolean', optional: true, requires: 'archive' } },
  'POST /nodes/{node}/lxc': { 'allow-identity-mismatch': { type: 'boolean', optional: true, requires: 'restore' } },
  'PUT /cluster/options': {
    'next-id': { type: 'string', optional: true },
    'token-policy': { type: 'string', optional: true },
  },
}

export function schemaInVersion(pve: PveVersion, key: string, row: CallSchema): CallSchema {
  const added = isSince('9.3', { pve }) ? parametersSince93[key] : undefined
  if (added) return { ...row, params: { ...row.params, ...added } }
  const missing = pve === '8.4' ? parametersSince9[key] : undefined
  if (!missing) return row
  return { ...row, params: Object.fromEntries(Object.entries(row.params).filter(([name]) => !missing.includes(name))) }
}

export const callExistsInVersion = (pve: PveVersion, key: string): boolean =>
  pve !== '8.4' || !since9.some((pattern) => pattern.test(key))

import { propertiesOf } from '@steward/contracts'

export type JoinInformation = { address: string; fingerprint: string }

/** PVE's "Join Information": JSON in base64, made by its own page (pve-manager: www/manager6/dc/Cluster.js). */
export function parseJoinInformation(text: string): JoinInformation | null {
  const packed = text.replaceAll(/\s/g, '')
  if (packed.length < 100 || !/^[A-Za-z0-9+/]+=*$/.test(packed)) return null
  try {
    const information: unknown = JSON.parse(atob(packed))
    const { ipAddress, fingerprint } = propertiesOf(information)
    return typeof ipAddress === 'string' && typeof fingerprint === 'string'
      ? { address: ipAddress.includes('::') ? `[${ipAddress}]` : ipAddress, fingerprint: fingerprint.toUpperCase() }
      : null
  } catch {
    return null
  }
}

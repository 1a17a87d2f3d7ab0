import { PveError, type PveApi } from '@steward/pve-client'
import { daySec } from '../runtime/clock.ts'

/** Where the datacenter demands an expiry, and sets no limit. */
const usualLifetimeSec = 365 * daySec
/** The clocks of the nodes may differ. */
const marginSec = 3600

/** PVE counts the limit by its own clock. A user without Sys.Audit cannot read that. */
async function readPveTime(api: PveApi): Promise<number> {
  const node = (await api.call('nodes', {})).data.find(({ status }) => status !== 'offline')?.node ?? ''
  try {
    return (await api.call('nodeTime', { node })).data.time
  } catch (error) {
    if (error instanceof PveError) return Date.now() / 1000
    throw error
  }
}

/** Undefined unless the datacenter's token policy (PVE 9.3) demands an expiry. Every user may read the policy. */
async function chooseExpiry(api: PveApi): Promise<number | undefined> {
  const policy = (await api.call('clusterOptions', {})).data['token-policy'] ?? {}
  const limitSec = policy['max-lifetime']
  if (limitSec === undefined && policy['require-expiry'] !== 1) return undefined
  const lifetimeSec = limitSec === undefined ? usualLifetimeSec : Math.max(limitSec - marginSec, limitSec / 2)
  return Math.floor((await readPveTime(api)) + lifetimeSec)
}

/** Creates one of Steward's own tokens, for as long as PVE allows. Returns it with its secret. */
export async function requestToken(
  api: PveApi,
  token: { userid: string; tokenid: string; comment: string },
): Promise<string> {
  const expire = await chooseExpiry(api)
  const { data } = await api.call('tokenCreate', { ...token, privsep: true, ...(expire !== undefined && { expire }) })
  return `${data['full-tokenid']}=${data.value}`
}

import { createHash, createHmac, randomBytes } from 'node:crypto'

/**
 * The whole process shares one signing key, so that tickets stay valid after a change of scenario, which keeps the same
 * users.
 */
const processKey = randomBytes(32)

const ticketLife = 2 * 3600
const clockGrace = 300

/**
 * Makes a signature of the same length as PVE's RSA signature. A plain hash is enough here, and is fast enough to check
 * on every request.
 */
const sign = (text: string, realmOfKeys: string): Buffer =>
  createHash('shake256', { outputLength: 256 }).update(processKey).update(`${realmOfKeys} ${text}`).digest()

/** Most requests come with the same ticket as the one before. */
let lastSigned = ''

function isSigned(text: string, signature: string, realmOfKeys: string): boolean {
  const signed = `${realmOfKeys} ${text}::${signature}`
  if (signed === lastSigned) return true
  if (!Buffer.from(signature, 'base64').equals(sign(text, realmOfKeys))) return false
  lastSigned = signed
  return true
}

const hexTime = (seconds: number): string => seconds.toString(16).toUpperCase().padStart(8, '0')

/**
 * Issues a ticket. `keys` names the cluster whose keys sign it. A node that joins a cluster gets new keys, so its old
 * tickets become invalid.
 */
export function makeTicket(user: string, seconds: number, keys: string, secret = ''): string {
  const plain = `PVE:${user}:${hexTime(seconds)}`
  return `${plain}::${sign(plain + secret, keys).toString('base64')}`
}

/**
 * Returns the user of a valid ticket. `secret` binds a partial ticket to the user whose second factor is still missing.
 */
export function verifyTicket(ticket: string, now: number, keys: string, secret = ''): string | undefined {
  const [plain, signature] = ticket.split('::')
  if (plain === undefined || signature === undefined || !isSigned(plain + secret, signature, keys)) return undefined
  const [, user, time] = /^PVE:(.+):([0-9A-F]{8})$/.exec(plain) ?? []
  if (user === undefined || time === undefined) return undefined
  const age = now - Number.parseInt(time, 16)
  return age > ticketLife || age < -clockGrace ? undefined : user
}

export function makeCsrfToken(user: string, seconds: number, keys: string): string {
  const time = hexTime(seconds)
  return `${time}:${csrfHash(user, time, keys)}`
}

const csrfHash = (user: string, time: string, keys: string): string =>
  createHmac('sha256', processKey).update(`csrf ${keys} ${time}:${user}`).digest('base64').replace(/=+$/, '')

export function isValidCsrfToken(token: string | undefined, user: string, now: number, keys: string): boolean {
  const [time = '', hash = ''] = token?.split(':') ?? []
  const age = now - Number.parseInt(time, 16)
  return hash === csrfHash(user, time, keys) && age <= ticketLife && age >= -clockGrace
}

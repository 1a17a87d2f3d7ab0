import { connect, isIP } from 'node:net'
import type { UpsProbe, UpsReading } from '@steward/contracts'
import { guardedLookup } from '@steward/pve-client'
import { AppError } from '../../runtime/app-error.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'
import { isUpsName, NutError, parseList, toReading } from './nut-protocol.ts'

export type NutServer = { host: string; port: number }

const defaultPort = 3493
/** A UPS has about a hundred values, and a rack PDU some thousands. */
const maxBytes = 512 * 1024
const timeoutMs = 4000

/** Reads `host`, `host:port`, an IPv6 address, or NUT's own form `ups@host:port`. */
export function parseNutAddress(typed: string): NutServer & { name: string | null } {
  const [, name = null, rest = ''] = /^(?:([^@]*)@)?(.*)$/s.exec(typed.normalize('NFKC').trim()) ?? []
  const url = URL.parse(`nut://${isIP(rest) === 6 ? `[${rest}]` : rest}`)
  const host = url?.hostname.replaceAll(/^\[|\]$/g, '').toLowerCase() ?? ''
  const isPlain = url !== null && `${url.pathname}${url.search}${url.hash}${url.username}` === '' && url.port !== '0'
  if (!isPlain || !/^[\w.:-]+$/.test(host) || (name !== null && !isUpsName(name)))
    throw new AppError('bad-input', 'Enter the NUT server as host or host:port, such as 192.168.1.5.', {
      reason: { key: 'nut-address' },
      fields: { address: 'not a host' },
    })
  return { name, host, port: Number(url.port || defaultPort) }
}

export const formatNutAddress = ({ host, port }: NutServer): string =>
  port === defaultPort ? host : `${isIP(host) === 6 ? `[${host}]` : host}:${port}`

/** The only requests that Steward sends. None of them needs a sign-in or changes anything. */
type ListRequest = 'UPS' | `VAR ${string}`

/** `ip`: the address that has answered. */
const list = ({ host, port }: NutServer, request: ListRequest) =>
  new Promise<{ entries: string[][]; ip: string }>((resolve, reject) => {
    if (isIP(host) && !isAllowedAddress(host)) return reject(new NutError('no-answer'))
    const socket = connect({ host, port, lookup: guardedLookup(isAllowedAddress) }).setEncoding('utf8')
    const timer = setTimeout(() => socket.destroy(), timeoutMs)
    let text = ''
    socket.write(`LIST ${request}\n`)
    socket.on('data', (chunk: string) => {
      text += chunk
      try {
        if (text.length > maxBytes) throw new NutError('not-nut')
        const entries = parseList(text)
        if (!entries) return
        resolve({ entries, ip: socket.remoteAddress ?? host })
      } catch (error) {
        reject(error)
      }
      socket.destroy()
    })
    // Every error is followed by `close`.
    socket.on('error', () => {})
    socket.on('close', () => {
      clearTimeout(timer)
      reject(new NutError(text === '' || text.startsWith('BEGIN') ? 'no-answer' : 'not-nut'))
    })
  })

/** @throws NutError */
export async function readUps(server: NutServer, name: string): Promise<{ reading: UpsReading; ip: string }> {
  if (!isUpsName(name)) throw new NutError('unknown-ups')
  const { entries, ip } = await list(server, `VAR ${name}`)
  return { reading: toReading(entries), ip }
}

/** Lists the server's devices, and reads the named one, or else the first. */
export async function probeNutServer(server: NutServer, wanted: string | null): Promise<UpsProbe> {
  const probe: UpsProbe = { names: [], name: wanted, reading: null, failure: null }
  try {
    probe.names = (await list(server, 'UPS')).entries
      .map(([, name = '']) => name)
      .filter(isUpsName)
      .slice(0, 50)
    probe.name ??= probe.names[0] ?? null
    return { ...probe, reading: (await readUps(server, probe.name ?? '')).reading }
  } catch (error) {
    if (error instanceof NutError) return { ...probe, failure: error.reason }
    throw error
  }
}

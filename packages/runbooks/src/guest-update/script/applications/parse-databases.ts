import { isLoopback, normalizeAddress } from '@steward/pve-format'
import { byFirstWord } from './rows.ts'
import type { Frame } from '../frame.ts'

/** `/proc/net/tcp` writes each four bytes of an address backwards. */
function addressOf(hex: string): string | null {
  const bytes = (hex.match(/.{8}/g) ?? []).flatMap((word) => (word.match(/../g) ?? []).toReversed())
  if (bytes.length === 4) return bytes.map((byte) => Number.parseInt(byte, 16)).join('.')
  return normalizeAddress(bytes.join('').match(/.{4}/g)?.join(':'))
}

/** Finds the databases that a container is connected to, except those in the guest and its containers. */
export function readRemoteDatabases(frame: Frame, containerAddresses: readonly string[]): (name: string) => string[] {
  const connections = byFirstWord(frame.section('connections'))
  const own = new Set([...containerAddresses, ...(frame.section('addresses') ?? [])].map(normalizeAddress))
  return (name) => {
    const remote = (connections.get(name) ?? []).flatMap((socket) => {
      const [, hex, port = ''] = /^([0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4})$/.exec(socket) ?? []
      const host = hex && addressOf(hex)
      if (!host || isLoopback(host) || own.has(host)) return []
      return [`${host.includes(':') ? `[${host}]` : host}:${Number.parseInt(port, 16)}`]
    })
    return [...new Set(remote)].slice(0, 10)
  }
}

import { canonicalNetwork, type GuestInspection } from '@steward/pve-format'
import type { Frame } from './frame.ts'

const maxEntries = 300

/** A list is all or nothing, because a missing entry would be taken for the cause. */
function parseAll<Entry>(lines: string[] | undefined, parse: (line: string) => Entry | null): Entry[] | null {
  const filled = lines?.filter((line) => line !== '')
  if (!filled || filled.length > maxEntries) return null
  const entries = filled.map(parse)
  return entries.every((entry) => entry !== null) ? entries : null
}

export const probeResult = (frame: Frame, subject: string): string | undefined =>
  frame
    .section('probes')
    ?.find((line) => line.startsWith(`${subject} `))
    ?.slice(subject.length + 1)

function answers(frame: Frame, subject: string): boolean | null {
  const result = probeResult(frame, subject)
  return result === 'yes' ? true : result === 'no' ? false : null
}

export function parseInterfaces(frame: Frame): GuestInspection['interfaces'] {
  const lines = frame.section('addresses')
  if (!lines || lines.length > 3 * maxEntries) return null
  const addresses = lines.flatMap((line) => {
    const [, device, address, prefix] =
      /^\d+: (\S+) inet6? ([\da-f.:]{2,45})(?: peer [\da-f.:]+)?\/(\d{1,3})\b/.exec(line) ?? []
    // Every interface that is up has a link-local IPv6 address, so that says nothing about its settings.
    if (!address || address.startsWith('fe80:') || line.includes(' dadfailed')) return []
    return { device, text: `${address}/${prefix}` }
  })
  const links = parseAll(frame.section('links'), (line) => {
    const [, name, flags = ''] = /^\d+: ([^\s:@]{1,15})(?:@\S+)?: <([\w,-]*)>/u.exec(line) ?? []
    if (!name) return null
    return {
      name,
      mac: /link\/ether ((?:[\da-f]{2}:){5}[\da-f]{2})/.exec(line)?.[1]?.toUpperCase() ?? null,
      isUp: flags.split(',').includes('UP') && !flags.includes('NO-CARRIER'),
      addresses: addresses.flatMap(({ device, text }) => (device === name ? text : [])).slice(0, 50),
    }
  })
  return links?.filter(({ name }) => name !== 'lo') ?? null
}

export function parseGateways(frame: Frame): GuestInspection['gateways'] {
  return parseAll(frame.section('routes')?.concat(frame.section('routes-six') ?? []), (line) => {
    // A route with several next hops has its devices on further lines, which are not reported.
    const device = / dev (\S{1,15})(?: |$)/u.exec(line)?.[1]
    const address = / via (?:inet6 )?([\da-f.:]{2,45}) /.exec(line)?.[1] ?? null
    return device ? { address, device, answers: answers(frame, `gateway ${address} ${device}`) } : null
  })
}

export const parseNameservers = (frame: Frame): GuestInspection['nameservers'] =>
  parseAll(frame.section('nameservers'), (line) => {
    const address = /^([\da-f.:]{2,45})(?:%\S+)?$/i.exec(line)?.[1]
    const device = probeResult(frame, `route ${line}`)?.match(/^[\w.-]{1,15}$/)?.[0]
    return address
      ? { address: address.toLowerCase(), answers: answers(frame, `nameserver ${line}`), ...(device && { device }) }
      : null
  })

/** /proc/net/tcp has an address as little-endian words of 32 bits. */
function socketAddress(hex: string): string {
  const words = hex.replace(/^0{16}FFFF0000/, '').match(/.{8}/g) ?? []
  const bytes = words.flatMap((word) => word.match(/../g)?.toReversed() ?? [])
  if (bytes.length === 4) return bytes.map((byte) => Number.parseInt(byte, 16)).join('.')
  const long = bytes.join('').replaceAll(/.{4}(?!$)/g, '$&:')
  return canonicalNetwork(long) ?? long
}

export const parseListeners = (frame: Frame): GuestInspection['listeners'] =>
  parseAll(frame.section('ports'), (line) => {
    const [, address, port = ''] = /^([\dA-F]{8}|[\dA-F]{32}):([\dA-F]{4})$/.exec(line) ?? []
    return address ? { address: socketAddress(address), port: Number.parseInt(port, 16) } : null
  })

import type { Frame } from './frame.ts'
import type { GuestNetwork, WebPort } from '../../reader/guest-reports.ts'

/** Interfaces of containers and tunnels, whose addresses are handed out by other software. */
const virtualInterface =
  /^(?:lo$|docker|br-|veth|virbr|cni|flannel|cali|cilium|kube|vxlan|podman|hassio|lx[cd]br|incusbr|tun|tap|tailscale|wg|zt|ppp)/
const maxEntries = 50

type Address = { device: string; family: 'IPv4' | 'IPv6'; address: string; isLeased: boolean }

function parseAddress(line: string, hasDhcpClient: boolean): Address | null {
  const [, device = '', six, address, flags = ''] = /^\d+: (\S+) inet(6?) ([0-9a-f.:]{2,45})\b(.*)$/.exec(line) ?? []
  if (!address || virtualInterface.test(device) || !flags.includes('scope global')) return null
  const isLeased = /\b(?:dynamic|temporary)\b|valid_lft \d/.test(flags) || (!six && hasDhcpClient)
  return { device, family: six ? 'IPv6' : 'IPv4', address, isLeased }
}

/** Undefined if the guest has no `ip` command, or its script is too old to report this. */
export function parseNetwork(frame: Frame): GuestNetwork | undefined {
  const lines = frame.section('addresses')
  if (!lines || !frame.section('routes')) return undefined
  const all = lines.flatMap((line) => parseAddress(line, frame.fact('dhcp') !== undefined) ?? [])
  if (all.length > maxEntries) return undefined
  const groups = [...Map.groupBy(all, ({ device, family }) => `${device} ${family}`).values()]
  // Further addresses of an interface may move between guests, as with keepalived. Linux lists the oldest IPv6 one last.
  const oldest = groups.flatMap((group) => group.at(group[0]?.family === 'IPv6' ? -1 : 0) ?? [])
  const leased = [...new Set(all.flatMap(({ family, isLeased }) => (isLeased ? family : [])))]
  const routeIn = (section: string, family: Address['family']) => {
    const line = frame.section(section)?.find((route) => route.startsWith('default '))
    if (line === undefined) return []
    const gateway = / via ([0-9a-f.:]{2,45})/.exec(line)?.[1]
    const isLeased = leased.includes(family) || /proto (?:dhcp|ra)|expires|dev (?:ppp|tun|wg)/.test(line)
    return [{ family, name: gateway ? `default via ${gateway}` : `default (${family})`, isLeased }]
  }
  return {
    addresses: all.map(({ address }) => address),
    fixed: oldest.flatMap(({ address, isLeased }) => (isLeased ? [] : address)),
    leased,
    routes: [...routeIn('routes', 'IPv4'), ...routeIn('routes-six', 'IPv6')],
  }
}

export const parseWebPorts = (frame: Frame): WebPort[] | undefined =>
  frame
    .section('web')
    ?.slice(0, maxEntries)
    .flatMap((line) => {
      const [, port, status] = /^(\d{1,5}) ([1-5]\d\d)$/.exec(line) ?? []
      return port ? [{ port: Number(port), status: Number(status) }] : []
    })
    .toSorted((a, b) => a.port - b.port)

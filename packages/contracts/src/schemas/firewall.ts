import { z } from 'zod'
import { cluster, type Routes } from './fields.ts'

const host = String.raw`node/[A-Za-z0-9][A-Za-z0-9-]{0,62}|guest/\d{3,9}`
const oneOf = (pattern: string) => z.string().regex(new RegExp(`^(${pattern})$`))

export const firewall = {
  readFirewall: {
    summary: 'Read the switches and options of a firewall',
    access: 'token',
    params: cluster,
    query: z.object({ scope: oneOf(`datacenter|${host}`).describe('`datacenter`, `node/NAME` or `guest/VMID`.') }),
    response: (r) => r.FirewallStatus,
  },
  readFirewallLog: {
    summary: 'Read the last 100 lines of the firewall log of a node or guest',
    access: 'token',
    params: cluster,
    query: z.object({ scope: oneOf(host).describe('`node/NAME` or `guest/VMID`.') }),
    response: (r) => r.FirewallLog,
  },
  checkFirewall: {
    summary: "Work out whether PVE's firewall lets a new connection through",
    access: 'token',
    params: cluster,
    query: z.object({
      from: z
        .union([oneOf(`browser|steward|${host}`), z.ipv4(), z.ipv6()])
        .describe('An IP address, `node/NAME`, `guest/VMID`, `steward`, or `browser` for the sender of this request.'),
      to: z.union([oneOf(host), z.ipv4(), z.ipv6()]).describe('An IP address, `node/NAME` or `guest/VMID`.'),
      protocol: z.enum(['tcp', 'udp', 'ping']).default('tcp').describe('`ping` is an ICMP echo request.'),
      port: z.coerce.number().int().min(1).max(65_535).optional().describe('Required, except for `ping`.'),
    }),
    response: (r) => r.FirewallAnswer,
  },
} as const satisfies Routes

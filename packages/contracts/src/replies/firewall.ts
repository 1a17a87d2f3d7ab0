import { z } from 'zod'
import { ResourceAction } from './resource-rows.ts'
import { TranslatableMessage } from './message.ts'
import { VersionSettings } from './versions.ts'

export const FirewallStatus = z.object({
  switches: z
    .array(
      z.object({
        level: z.enum(['datacenter', 'node', 'guest', 'card']),
        id: z.string().describe('The scope, or the key of a network card.'),
        isOn: z.boolean().nullable().describe('null: it could not be read.'),
      }),
    )
    .describe('Rules only apply where all of these are on.'),
  options: VersionSettings.describe('The options, with the defaults of those that are not set.'),
  policies: z
    .object({ in: z.string(), out: z.string(), forward: z.string() })
    .nullable()
    .describe('What happens if no rule matches. A node has those of the datacenter; null if they could not be read.'),
  builtIn: z.array(TranslatableMessage).describe('What is in effect besides the rules.'),
  hosts: z
    .array(
      z.object({
        id: z.string().describe('`browser`, `steward`, `node/NAME` or `guest/VMID`.'),
        name: z.string(),
        addresses: z.array(z.string()),
      }),
    )
    .describe('The senders that Steward knows.'),
})
export type FirewallStatus = z.infer<typeof FirewallStatus>

export const FirewallAnswer = z.object({
  answer: z.enum(['yes', 'no', 'unknown']),
  headline: TranslatableMessage,
  details: z.array(TranslatableMessage),
  decidedBy: z.object({
    kind: z.string().describe('`rule`, `policy`, a switch, or one of the built-in filters.'),
    scope: z.string(),
    direction: z.enum(['in', 'out']).describe("`out`: the sender's firewall decides."),
    position: z.int().nullable().describe("PVE's number of the rule."),
  }),
  rules: z
    .array(z.object({ scope: z.string(), id: z.string(), decides: z.boolean(), says: TranslatableMessage }))
    .describe('What each rule of the deciding firewall means for this connection.'),
  proposal: ResourceAction.nullable().describe('Adds the narrowest rule that allows the connection.'),
})
export type FirewallAnswer = z.infer<typeof FirewallAnswer>

export const FirewallLog = z.object({ lines: z.array(z.string()).describe('As PVE wrote them, the oldest first.') })
export type FirewallLog = z.infer<typeof FirewallLog>

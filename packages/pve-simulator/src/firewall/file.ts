import { z } from 'zod'

const Entry = z.record(z.string(), z.union([z.string(), z.number()]))
export type FirewallEntry = z.infer<typeof Entry>

const Lists = z.record(z.string(), z.strictObject({ comment: z.string().optional(), entries: z.array(Entry) }))

/** A `.fw` file, with the keys of PVE's API. `log` has the lines of its guest or node. */
export const FirewallFile = z.strictObject({
  options: Entry.exactOptional(),
  rules: z.array(Entry).exactOptional(),
  aliases: z.array(Entry).exactOptional(),
  ipset: Lists.exactOptional(),
  groups: Lists.exactOptional(),
  log: z.array(z.string()).exactOptional(),
})
export type FirewallFile = Required<z.infer<typeof FirewallFile>>

/** A copy with all sections. */
export const makeFirewallFile = (given: unknown = {}): FirewallFile => ({
  options: {},
  rules: [],
  aliases: [],
  ipset: {},
  groups: {},
  log: [],
  ...FirewallFile.parse(given),
})

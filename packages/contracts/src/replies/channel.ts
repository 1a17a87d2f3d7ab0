import { z } from 'zod'

export const ChannelState = z
  .enum(['off', 'unconfirmed', 'host-key-changed', 'unproven', 'not-proven', 'outdated', 'proven'])
  .describe(
    "The state of Steward's SSH access to a node. `off`: not set up, so the user runs commands by hand. " +
      "`unconfirmed`: the host key has not been confirmed yet. `outdated`: tested, but with another release's " +
      'dispatcher.',
  )
export type ChannelState = z.infer<typeof ChannelState>

export const ChannelProbe = z
  .object({
    what: z
      .string()
      .describe('The command as it was sent, or the requested feature: shell, terminal, sftp, port-forwarding …'),
    expects: z.enum(['works', 'refused']),
    ok: z.boolean(),
    words: z.string().describe("The node's output; untrusted input."),
  })
  .describe('One test of SSH access: an allowed command that must work, or anything else, which must be refused.')
export type ChannelProbe = z.infer<typeof ChannelProbe>

export const ChannelNode = z.object({
  node: z.string(),
  state: ChannelState,
  host: z.string().describe("The address of the node's SSH server; only a suggestion while SSH access is off."),
  port: z.int(),
  user: z.string(),
  hostKey: z.string().nullable().describe('The confirmed host key, as printed by `ssh-keygen -l`.'),
  seenHostKey: z
    .string()
    .nullable()
    .describe('The host key that the server last presented, if it differs from the confirmed one.'),
  provenAt: z.number().nullable(),
  probes: z.array(ChannelProbe).describe('The results of the last test, whether it passed or failed.'),
  problem: z.string().nullable().describe('Why the last attempt got no response; untrusted input.'),
})
export type ChannelNode = z.infer<typeof ChannelNode>

export const ChannelReply = z
  .object({
    publicKey: z.string(),
    install: z.string().describe('The full installation script, to paste on nodes that cannot reach Steward.'),
    installLine: z
      .string()
      .nullable()
      .describe(
        'A one-line command that downloads the script from Steward and verifies it. null if Steward knows no ' +
          'address of its own that a node could reach.',
      ),
    guestUpdates: z
      .object({ enable: z.string(), disable: z.string() })
      .describe('The commands with which root allows or forbids updates inside the containers of a node.'),
    remove: z.string(),
    compare: z.string().describe('A command that prints the host key fingerprint for comparison.'),
    nodes: z.array(ChannelNode),
  })
  .describe(
    'SSH access to the nodes of a cluster. The setup commands are the same on every node; the user runs them ' +
      'as root.',
  )
export type ChannelReply = z.infer<typeof ChannelReply>

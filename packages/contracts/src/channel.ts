/**
 * Whether Steward may run the listed commands in a node's shell. `off`: not set up, a person runs them. `unconfirmed`:
 * the server's key was not confirmed yet. `outdated`: tested, but with the dispatcher of another release.
 */
export type ChannelState =
  | 'off'
  | 'unconfirmed'
  | 'host-key-changed'
  | 'unproven'
  | 'not-proven'
  | 'outdated'
  | 'proven'

/** One test on the node: a listed command that must work, or something else that must be refused. */
export type ChannelProbe = {
  /** The command as it was sent, or the requested feature: shell, terminal, sftp, port-forwarding … */
  what: string
  expects: 'works' | 'refused'
  ok: boolean
  /** The node's own words; untrusted input. */
  words: string
}

export type ChannelNode = {
  node: string
  state: ChannelState
  /** Address of its SSH server; a suggestion while the channel is off. */
  host: string
  port: number
  user: string
  /** The confirmed key of the server, as printed by `ssh-keygen -l`. */
  hostKey: string | null
  /** The key that the server presented last, if it differs from the confirmed one. */
  seenHostKey: string | null
  provenAt: number | null
  /** Results of the last test, also if it failed. */
  probes: ChannelProbe[]
  /** Why the last attempt got no answer; untrusted input. */
  problem: string | null
}

/** The channel of a cluster. The commands to set it up are the same on every node; a person runs them as root. */
export type ChannelReply = {
  publicKey: string
  /** The complete installation, to be pasted; for nodes that cannot reach Steward. */
  install: string
  /** One line that downloads it from Steward and checks it. null: no address of Steward is known that a node could reach. */
  installLine: string | null
  remove: string
  /** Prints the fingerprint to compare. */
  compare: string
  nodes: ChannelNode[]
}

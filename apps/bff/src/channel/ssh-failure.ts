export type SshFailureKind = 'unreachable' | 'refused-address' | 'host-key-changed' | 'key-refused' | 'lost' | 'timeout'

/** A failed SSH connection or command. If `sent` is true, the command may have reached the node and run. */
export class SshFailure extends Error {
  override readonly name = 'SshFailure'
  readonly kind: SshFailureKind
  readonly sent: boolean
  /** The key that the server presented, for `host-key-changed`. */
  readonly seen: string | null

  constructor(kind: SshFailureKind, message: string, { sent = false, seen = null as string | null } = {}) {
    super(message)
    this.kind = kind
    this.sent = sent
    this.seen = seen
  }
}

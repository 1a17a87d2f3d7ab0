/** Thrown by a reader, `send` and `waitTask` while PVE cannot be reached; the run waits and tries again. */
export class PveUnreachable extends Error {
  override readonly name = 'PveUnreachable'
  /** The node that could not be reached, if the call was about one. */
  readonly node: string | null
  constructor(message: string, { node = null, ...options }: ErrorOptions & { node?: string | null } = {}) {
    super(message, options)
    this.node = node
  }
}

/** Steward has no address of the node whose own view was asked for, so waiting does not help. */
export class NoNodeAddress extends PveUnreachable {}

/** Thrown by a reader when PVE refuses a read permanently; the message is PVE's. */
export class ReadRefused extends Error {
  override readonly name = 'LookRefused'
}

/** PVE has accepted a read and failed at it. Unlike a missing permission, that may pass by itself. */
export class ReadFailed extends ReadRefused {}

/** Turns the error of a read into null, for a reading that is useful but not required. */
export function nullIfUnreadable(error: unknown): null {
  if (error instanceof ReadRefused || error instanceof PveUnreachable) return null
  throw error
}

/** The password is right, but the account has a second factor, which a run cannot enter. */
export class SecondFactorNeeded extends ReadRefused {}

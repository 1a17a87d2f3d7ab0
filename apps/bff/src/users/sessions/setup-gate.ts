import { randomBytes } from 'node:crypto'
import { AppError } from '../../runtime/app-error.ts'
import { generateAccessCode, accessCodesMatch } from './codes.ts'

/**
 * Guards the setup page: a code from the terminal opens it for one browser. Setup ends when a cluster is connected. If
 * the last cluster is disconnected, it opens again with a new code.
 */
export type SetupGate = {
  /** The code to print at the start; null if setup is complete. */
  code(): string | null
  needed(): boolean
  unlock(code: string): string
  isOpenFor(key: string | undefined): boolean
  /** Called when the last cluster was removed: earlier setup sessions lose their access, and a new code is printed. */
  reopen(): void
}

export function createSetupGate(isDone: () => boolean, announce: (code: string) => void): SetupGate {
  let code = generateAccessCode()
  const keys = new Set<string>()
  return {
    code: () => (isDone() ? null : code),
    needed: () => !isDone(),
    unlock(typed) {
      if (isDone()) throw new AppError('setup-done', 'Steward is already set up. Sign in instead.')
      if (!accessCodesMatch(typed, code))
        throw new AppError('setup-code-wrong', 'This is not the code that Steward printed at its start.')
      const key = randomBytes(24).toString('base64url')
      keys.add(key)
      return key
    },
    isOpenFor: (key) => key !== undefined && !isDone() && keys.has(key),
    reopen() {
      keys.clear()
      code = generateAccessCode()
      announce(code)
    },
  }
}

/**
 * A code for times when signing in to PVE is impossible: it opens a read-only view of the last known state, and is
 * renewed after each use.
 */
export type ReadOnlyAccessCode = { current(): string; use(typed: string): void }

export function createReadOnlyAccessCode(
  announce: (code: string) => void,
  first = generateAccessCode(),
): ReadOnlyAccessCode {
  let code = first
  return {
    current: () => code,
    use(typed) {
      if (!accessCodesMatch(typed, code))
        throw new AppError('terminal-code-wrong', 'This is not the code in Steward’s log.')
      code = generateAccessCode()
      announce(code)
    },
  }
}

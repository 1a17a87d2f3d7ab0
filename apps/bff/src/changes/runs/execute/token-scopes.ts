import type { Act, RunActor } from '@steward/runbooks'
import { mayTestSend } from '../../../backups/restore-tests/allowed-calls.ts'
import { mayBoardSend } from '../../../boards/account.ts'

type Scope = Extract<RunActor, { kind: 'token' }>['scope']

/** What Steward sends with a token of each scope, where PVE's privileges would allow more. */
const limits: Record<Scope, { maySend(act: Act): boolean; refusal: string } | null> = {
  power: { maySend: mayBoardSend, refusal: 'A household board only starts, restarts and shuts down' },
  'restore-test': { maySend: mayTestSend, refusal: 'A restore test only changes its own copy' },
  all: null,
}

/** Why the act is not sent for this actor; null if it may be. */
export function refusalByScope(actor: RunActor, act: Act): string | null {
  const limit = actor.kind === 'token' ? limits[actor.scope] : null
  return limit && !limit.maySend(act) ? limit.refusal : null
}

import { propertiesOf } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import type { Clock } from '../../runtime/clock.ts'

const keptMs = 3_600_000

type Owner = Pick<RunRecord, 'cluster' | 'id' | 'user'>
const keyOf = ({ cluster, id, user }: Owner) => `${cluster} ${id} ${user}`

/** Holds the password or token secret that a run has set until its user fetches it. This copy is only in memory. */
export function createNewSecrets(clock: Clock) {
  const held = new Map<string, { text: string; untilMs: number }>()
  function dropExpired() {
    for (const [key, { untilMs }] of held) if (untilMs < clock.monotonic()) held.delete(key)
  }
  return {
    keep(owner: Owner, text: string): void {
      dropExpired()
      held.set(keyOf(owner), { text, untilMs: clock.monotonic() + keptMs })
    },
    take(owner: Owner): string | null {
      dropExpired()
      const text = held.get(keyOf(owner))?.text ?? null
      held.delete(keyOf(owner))
      return text
    },
  }
}
export type NewSecrets = ReturnType<typeof createNewSecrets>

/** The password that a call sets for a user, or the token secret in its reply. */
export function newSecretIn(path: string, parameters: Readonly<Record<string, string>>, reply: unknown): string | null {
  if (path === '/access/users' || path === '/access/password') return parameters['password'] ?? null
  const { value } = propertiesOf(reply)
  return /^\/access\/users\/[^/]+\/token\//.test(path) && typeof value === 'string' ? value : null
}

import { page } from '@steward/causes/repairs'
import { isOwnHolder } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** A token policy gives Steward's tokens an expiry. With it, the reading, a schedule or the shutdown by the UPS ends. */
export const ownTokenExpiring = defineRule({
  id: 'own-token-expiring',
  area: 'access',
  severity: 'warning',
  causedBy: ['access'],
  needs: ['users'],
  settings: { ahead: { unit: 'days', home: 14, production: 14, min: 1, max: 365 } },
  onlyInTests: 'tokens only expire under a token policy, which would apply to every test of the scenario',
  fix: 'extend-token',
  repairs: [page('show-tokens', 'cluster/users')],
  check: ({ users }, { now, settings }) =>
    users.value.flatMap(({ userid, tokens = [] }) =>
      tokens.flatMap(({ tokenid, expire = 0 }) => {
        const token = `${userid}!${tokenid}`
        // 0 is never, and 1 is how a token is disabled on purpose.
        if (!isOwnHolder(token) || expire <= 1 || expire - now > settings.ahead * 86_400) return []
        return {
          subject: { kind: 'user' as const, id: token },
          params: { token, days: Math.max(0, Math.floor((expire - now) / 86_400)) },
          evidence: [evidenceFrom(users, `${token} expire`, expire)],
        }
      }),
    ),
})

import { page, plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

export const userEnabledButExpired = defineRule({
  id: 'user-enabled-but-expired',
  area: 'access',
  severity: 'notice',
  causedBy: ['access'],
  offIn: ['home'],
  needs: ['users'],
  fix: 'clean-users',
  repairs: [
    plan('disable-user', 'user-edit', (context) => ({ userid: valueOf(context, 'user'), enable: false })),
    page('show-users', 'cluster/users'),
  ],
  check: ({ users }, { now }) =>
    users.value.flatMap((user) => {
      const expire = user.expire ?? 0
      // An expiry of 0 means "never".
      if (!user.enable || expire <= 0 || expire > now) return []
      return [
        {
          subject: { kind: 'user' as const, id: user.userid },
          params: { user: user.userid, days: Math.floor((now - expire) / 86_400) },
          evidence: [evidenceFrom(users, `${user.userid} enable`, user.enable), evidenceFrom(users, 'expire', expire)],
        },
      ]
    }),
})

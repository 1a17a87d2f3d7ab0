import type { ResourceRow, TranslatableMessage } from '@steward/contracts'
import type { ListContext } from '../resource/define-resource.ts'
import { say } from '../say.ts'
import { describeHolder } from './model/describe.ts'
import { readAccess, seesAllAccess } from './model/read.ts'

export const usersTab = {
  page: 'cluster/users',
  audit: { path: '/access', privilege: 'Sys.Audit' },
  isPaged: true,
} as const

/** Shares one reading among all rows of a list. */
export function oncePerList<Result>(read: (context: ListContext) => Promise<Result>): typeof read {
  const results = new WeakMap<ListContext, Promise<Result>>()
  return (context) => {
    const result = results.get(context) ?? read(context)
    results.set(context, result)
    return result
  }
}

export const accessOf = oncePerList(readAccess)

export const meaningOf = async (holder: string, context: ListContext): Promise<TranslatableMessage[]> =>
  seesAllAccess(context)
    ? describeHolder(await accessOf(context), holder, { guests: context.guests, now: context.now() })
    : [say('access.hidden')]

type State = NonNullable<ResourceRow['state']>
export const rowState = (mark: State['mark'], says: TranslatableMessage): State => ({
  mark,
  says,
  succeededAt: null,
  error: null,
})

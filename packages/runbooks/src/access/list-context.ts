import type { TranslatableMessage } from '@steward/contracts'
import type { ListContext } from '../resource/define-resource.ts'
import { oncePerList } from '../resource/rows.ts'
import { say } from '../say.ts'
import { describeHolder } from './model/describe.ts'
import { readAccess, seesAllAccess } from './model/read.ts'

export const usersTab = {
  page: 'cluster/users',
  audit: { path: '/access', privilege: 'Sys.Audit' },
  isPaged: true,
} as const

export const accessOf = oncePerList(readAccess)

export const meaningOf = async (holder: string, context: ListContext): Promise<TranslatableMessage[]> =>
  seesAllAccess(context)
    ? describeHolder(await accessOf(context), holder, { guests: context.guests, now: context.now() })
    : [say('access.hidden')]

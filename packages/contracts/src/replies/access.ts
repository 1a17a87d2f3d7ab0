import { z } from 'zod'
import { ResourceAction } from './resource-rows.ts'
import { TranslatableMessage } from './message.ts'

export const AccessAnswer = z.object({
  label: TranslatableMessage,
  answer: z.enum(['yes', 'no', 'unknown']),
  reason: TranslatableMessage.describe('Names the permission or setting that decides.'),
  repair: ResourceAction.nullable(),
})
export type AccessAnswer = z.infer<typeof AccessAnswer>

export const AccessExplanation = z.object({
  signIn: AccessAnswer,
  abilities: z.array(AccessAnswer).describe('Common tasks, in words.'),
  privileges: z.array(AccessAnswer).describe('Each privilege that has a meaning on the path.'),
})
export type AccessExplanation = z.infer<typeof AccessExplanation>

export const NewSecret = z.object({
  secret: z
    .string()
    .nullable()
    .describe(
      'null if it was already fetched, is older than an hour, belongs to another user, or Steward has restarted.',
    ),
})
export type NewSecret = z.infer<typeof NewSecret>

import { z } from 'zod'
import { applicationNamePattern } from './application-names.ts'

export const ApplicationName = z.string().regex(applicationNamePattern).describe('The name of a Compose project.')

export const OnFailure = z.enum(['ask', 'roll-back'])
export type OnFailure = z.infer<typeof OnFailure>

export const ApplicationSettings = z.object({
  onFailure: OnFailure.nullable().describe(
    'What happens if an update breaks it. null: a rollback if the snapshot holds all of its data and no other’s.',
  ),
  webPage: z.string().max(2000).nullable().describe('Confirms this web page. null removes the confirmation.'),
})
export type ApplicationSettings = z.infer<typeof ApplicationSettings>

import type { UpsRehearsal } from '@steward/contracts'

export const isRehearsing = (rehearsal: UpsRehearsal | null): boolean =>
  rehearsal !== null && rehearsal.endedAt === null

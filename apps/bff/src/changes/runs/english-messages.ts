import type { TranslatableMessage } from '@steward/contracts'
import { formatString } from '@steward/messages'
import { en } from '@steward/runbooks/messages/en'

/** A run's message in English, for data that leaves Steward: scripts, their comments, the log. */
export const inEnglish = ({ key, params = {} }: TranslatableMessage): string => formatString(en.runs, key, params, 'en')

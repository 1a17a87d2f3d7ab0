import type { TranslatableMessage } from '@steward/contracts'
import { en } from '@steward/runbooks/messages/en'

const texts: Readonly<Record<string, string>> = en.runs

/** A run's message in English, for data that leaves Steward: scripts, their comments, the log. */
export function inEnglish({ key, params = {} }: TranslatableMessage): string {
  const form = Number(params['count']) === 1 ? 'one' : 'other'
  const keys = params['context'] === undefined ? [key] : [`${key}_${params['context']}`, key]
  const text = keys.flatMap((candidate) => texts[`${candidate}_${form}`] ?? texts[candidate] ?? [])[0] ?? key
  return text.replaceAll(/\{\{(\w+)[^}]*\}\}/g, (_, name: string) => String(params[name] ?? ''))
}

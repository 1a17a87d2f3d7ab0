import { createRuleTranslator } from '@steward/bff/translator'
import type { Locale } from '@steward/messages'
import { documentRequest, parseGuestDocument } from '@steward/runbooks/guest-document'
import { CommandError } from './exit-status.ts'
import { runStringLoaders } from './messages/index.ts'

/** The run that applies a document. Errors have the form `file:line:column`, which editors can open. */
export async function requestForDocument(
  text: string,
  file: string,
  locale: Locale,
): Promise<{ runbook: string; input: unknown }> {
  const { guests, wrong } = parseGuestDocument(text)
  if (guests) return documentRequest(guests)
  const translate = await createRuleTranslator(locale, await runStringLoaders[locale]())
  const lines = wrong
    .slice(0, 50)
    .map(({ line, column, says }) => `${file}:${line}:${column}: ${translate(`runs:${says.key}`, says.params)}`)
  throw new CommandError('badInput', ...lines)
}

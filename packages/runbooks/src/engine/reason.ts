import { explain, type Failure, type Knowledge, keyLines } from '@steward/causes'
import type { Cause, TranslatableMessage } from '@steward/contracts'
import { capitalize, toParams, inEachLanguage } from '@steward/messages'
import { parseUpid } from '@steward/pve-format'
import { say } from '../say.ts'

/** Final messages of tasks that only refer to the log. */
const saysNothing = /^(?:migration (?:aborted|problems)|job errors)$|exit(?:ed with)? code \d+$|check log$/
const prefix = /^(?:\d{4}-\d\d-\d\d \d\d:\d\d:\d\d )?(?:(?:TASK )?ERROR: )?(?:migration aborted \(duration [\d:]+\): )?/

const emptyLog = 'no content'

type Failed = { words: string; upid?: string | null; log?: readonly string[]; known?: Knowledge | undefined }

/** Why PVE has refused a call or its task has failed: the message for the run, and PVE's most relevant words. */
export function explainPveError(
  { words: status, upid, log = [], known }: Failed,
  otherwise: 'engine.task-failed' | 'engine.refused',
): { says: TranslatableMessage; words: string } {
  const failure: Failure = {
    type: parseUpid(upid ?? '')?.type ?? null,
    status,
    log: log.filter((line) => line !== emptyLog),
  }
  const { cause, lines } = explain(failure, known)
  const line = cause?.isConclusive ? lines[0]?.text : saysNothing.test(status) ? keyLines(failure)[0] : undefined
  const isEnough = !saysNothing.test(status) && explain({ ...failure, log: [] }).cause?.isConclusive
  const words = (isEnough ? status : (line?.replace(prefix, '') ?? status)).trim()
  if (cause) return { says: causeMessage(cause, words), words }
  return { says: words === '' ? say(otherwise) : say(`${otherwise}-words`, { words }), words }
}

const causeMessage = ({ id, title, detail, remedy }: Cause, words: string): TranslatableMessage =>
  say('engine.cause', {
    cause: id,
    // The sentence does not use it, but scripts do.
    words,
    ...toParams('title', { ...title, en: capitalize(title.en) }),
    ...toParams('detail', detail ?? inEachLanguage(() => '')),
    ...toParams('remedy', remedy),
  })

import { inEachLanguage } from '@steward/messages'
import { z } from 'zod'
import { RunbookName } from './run-plans.ts'

export const LocalizedText = z
  .object(inEachLanguage(() => z.string()))
  .describe('A finished text in each language. It may contain untrusted values, such as a path from a log.')
export type LocalizedText = z.infer<typeof LocalizedText>

export const Repair = z
  .discriminatedUnion('kind', [
    z.object({ kind: z.literal('plan'), label: LocalizedText, runbook: RunbookName, input: z.unknown() }),
    z.object({
      kind: z.literal('form'),
      label: LocalizedText,
      runbook: RunbookName,
      given: z.record(z.string(), z.string()).describe('The initial values of the form.'),
    }),
    z.object({
      kind: z.literal('page'),
      label: LocalizedText,
      path: z.string().describe('The address of a page; without a leading slash, relative to `/c/CLUSTER/`.'),
      runbook: RunbookName.exactOptional().describe('The page is only useful to users who may use this runbook.'),
    }),
  ])
  .describe('A way to repair a problem: a change that is ready to be planned, a form, or the page where it is done.')
export type Repair = z.infer<typeof Repair>

export const Cause = z
  .object({
    id: z.string().describe('The entry in the catalogue of causes.'),
    isConclusive: z
      .boolean()
      .describe('False if the log only narrows the cause down; `remedy` is then the next check.'),
    title: LocalizedText.describe('A clause without values from the log, such as "the storage is full".'),
    detail: LocalizedText.nullable().describe('Null if the user may not read the log.'),
    remedy: LocalizedText,
    commands: z.array(z.string()).describe('Shell commands for the remedy. Words in capitals are placeholders.'),
    isGone: z.boolean().describe('Steward has seen the cause go away, so a retry should work.'),
  })
  .describe('Why something has failed.')
export type Cause = z.infer<typeof Cause>

export const EvidenceLine = z
  .object({
    text: z.string(),
    at: z.number().exactOptional().describe('For a line of a journal: its time (Unix seconds).'),
    meaning: LocalizedText.exactOptional(),
  })
  .describe('A line of a log (untrusted input).')
export type EvidenceLine = z.infer<typeof EvidenceLine>

export const LogSource = z
  .discriminatedUnion('kind', [
    z.object({ kind: z.literal('task'), node: z.string(), upid: z.string() }),
    z.object({ kind: z.literal('journal'), node: z.string(), at: z.number() }),
  ])
  .describe('The log that an explanation is based on.')
export type LogSource = z.infer<typeof LogSource>

export const Explanation = z
  .object({
    cause: Cause.nullable().describe('Null if the cause is not known.'),
    lines: z
      .array(EvidenceLine)
      .describe(
        'The lines that prove the cause, or else the last relevant ones. Empty without a log that the user may read.',
      ),
    source: LogSource.nullable().describe('Null if there is only an error message, or the user may not read the log.'),
    isLogHidden: z.literal(true).optional().describe('There is a log, but the user may not read it.'),
    ruledOut: z.array(LocalizedText).describe('For an unknown cause: what Steward has checked and found in order.'),
    repairs: z.array(Repair).describe('The gentlest first. For an unknown cause, the next check.'),
  })
  .describe('The cause of a failure, its evidence and its repairs.')
export type Explanation = z.infer<typeof Explanation>

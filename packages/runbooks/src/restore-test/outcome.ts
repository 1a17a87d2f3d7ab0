import type { RestoreTestResult, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import type { RunRecord } from '../engine/record.ts'
import { say, type RunMessageKey } from '../say.ts'

export type TestOutcome = {
  vmid: number
  volume: string
  backupAt: number | null
  result: RestoreTestResult
  says: TranslatableMessage
  /** From the start of the restore until the result was known. */
  durationSec: number | null
  /** Identifies the test's screenshot. */
  mark: string | null
}

/** A message that is not listed says nothing about the backup, so it means `unchecked`. */
const results: Readonly<Record<string, RestoreTestResult>> = {
  'restore-test.result-agent': 'proven',
  'restore-test.result-services': 'proven',
  'restore-test.result-no-agent': 'started',
  'restore-test.result-agent-silent': 'started',
  'restore-test.result-no-console': 'started',
  'restore-test.result-no-services': 'started',
  'restore-test.result-template': 'restored',
  'restore-test.result-not-started': 'restored',
  'restore-test.not-isolated': 'restored',
  'restore-test.no-memory': 'restored',
  'restore-test.damaged': 'failed',
  'restore-test.no-key': 'failed',
  'restore-test.unexplained': 'failed',
  'restore-test.does-not-boot': 'failed',
} satisfies Partial<Record<RunMessageKey, RestoreTestResult>>

const Tested = z.object({
  guest: z.object({ vmid: z.number() }),
  backup: z.object({ volid: z.string(), takenAt: z.number().nullable() }),
})

/** The result of a test that has stopped; null if it was cancelled before there was one. */
export function outcomeOfTest({ facts, steps, state, problem }: RunRecord): TestOutcome | null {
  const stepOf = (id: string) => steps.find((step) => step.id === id)
  // A failed clean-up does not change what the test has shown.
  const failure = steps.find((step) => step.state === 'failed' && !step.always)
  const says = stepOf('result')?.problem ?? pveErrorOf(failure) ?? (state === 'cancelled' ? null : problem)
  const tested = Tested.safeParse(facts).data
  if (!tested || !says) return null
  const from = stepOf('restore')?.startedAt ?? null
  const until = Math.max(...steps.flatMap(({ always, endedAt }) => (always || endedAt === null ? [] : [endedAt])))
  return {
    vmid: tested.guest.vmid,
    volume: tested.backup.volid,
    backupAt: tested.backup.takenAt,
    result: results[says.key] ?? 'unchecked',
    says,
    durationSec: from === null ? null : Math.max(0, until - from),
    mark: stepOf('allocate')?.outputs.mark ?? null,
  }
}

/** The engine's general messages need PVE's own words to say anything. */
function pveErrorOf(step: RunRecord['steps'][number] | undefined): TranslatableMessage | null {
  if (!step?.words || !step.problem?.key.startsWith('engine.')) return step?.problem ?? null
  return say('restore-test.pve-error', { words: step.words.slice(0, 300) })
}

export const blamesBackup = ({ key }: TranslatableMessage): boolean => results[key] === 'failed'

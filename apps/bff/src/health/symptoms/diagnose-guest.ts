import { randomUUID } from 'node:crypto'
import type { BootScreen, DiagnosisTimeframe, GuestDiagnosis, StuckReply } from '@steward/contracts'
import { diagnoseSymptoms, type Metrics } from '@steward/diagnostics'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { readStuckDiagnosis } from '../problems/stuck.ts'
import type { DiagnosisRequest } from './context.ts'
import { readMetrics, readTasks, timeframeOf } from './read-metrics.ts'
import { readSettings } from './read-settings.ts'
import { readState } from './read-state.ts'
import { describeStuck } from './stuck-symptom.ts'

export type RunningDiagnosis = {
  id: string
  /** Never rejects: `read` throws what has gone wrong. */
  finished: Promise<void>
  /** The result so far. Only another timeframe asks PVE again. */
  read(options?: {
    screen?: BootScreen | undefined
    timeframe?: DiagnosisTimeframe | undefined
  }): Promise<GuestDiagnosis>
}

/** Resolves once the guest's settings are read. The slower checks go on. */
export async function startDiagnosis(request: DiagnosisRequest): Promise<RunningDiagnosis> {
  const { at, clock } = request
  // The last point of a chart may be a little ahead of this clock.
  if (at !== undefined && at > unixSeconds(clock) + 3600)
    throw new AppError('bad-input', 'The time to diagnose must be in the past, in Unix seconds.', {
      fields: { at: 'in the future' },
    })
  const facts = await readSettings(request)
  const id = randomUUID()
  const charts = new Map<DiagnosisTimeframe, Promise<Metrics>>()
  let stuck: StuckReply | null = null
  let ending: { error?: unknown } | null = null

  function chartFor(timeframe: DiagnosisTimeframe): Promise<Metrics> {
    return charts.getOrInsertComputed(timeframe, () => readMetrics(request, facts, timeframe))
  }
  async function readLoad(): Promise<void> {
    facts.tasks = await readTasks(request, facts)
    facts.metrics = await chartFor(timeframeOf(facts))
  }
  async function readPresent(): Promise<void> {
    stuck = await readStuckDiagnosis(request)
    // Each further call to a frozen QEMU would block a worker of the node.
    if (['qemu-frozen', 'paused', 'crashed', 'io-error', 'storage-full'].includes(stuck.verdict))
      facts.guest = { ...facts.guest, state: 'failed' }
    if (facts.guest.state === 'ok') await readState(request, facts)
  }
  const answers = facts.topology.nodes.get(facts.guest.node)?.state === 'ok'
  const finished = Promise.all([at === undefined ? readPresent() : null, answers ? readLoad() : null]).then(
    () => void (ending = {}),
    (error: unknown) => void (ending = { error }),
  )

  return {
    id,
    finished,
    async read({ screen, timeframe } = {}) {
      if (ending && 'error' in ending) throw ending.error
      const charted = timeframe && facts.metrics ? await chartFor(timeframe) : undefined
      const isComplete = ending !== null
      const found = diagnoseSymptoms({ ...facts, screen }, { isComplete, charted })
      const { result, causes } = await describeStuck(stuck, isComplete)
      const merged = { causes: [...causes, ...found.causes], symptoms: [result, ...found.symptoms] }
      return { id, checkedAt: facts.now, at: at ?? null, isComplete, ...found, ...merged, stuck }
    },
  }
}

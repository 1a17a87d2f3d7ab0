import type { Cause, Explanation, LogSource } from '@steward/contracts'
import { textsOf } from './catalogue/texts.ts'
import type { Context, Knowledge } from './context.ts'
import type { Failure } from './define-cause.ts'
import { findCauses, type FoundCause, keyLines } from './find-causes.ts'
import { buildRepairs, isStart, retry, startWithDebugLog, undoChangesAndStart } from './repairs/index.ts'
import { ruledOutForStart } from './ruled-out.ts'
import { fillCommand, fillText } from './text.ts'

const withoutOutdated = (context: Context): Context => ({
  ...context,
  ...Object.fromEntries((context.outdated ?? []).map((part) => [part, undefined])),
})

export function describeCause({ definition, context }: FoundCause): Cause {
  const { id, rank, commands = [] } = definition
  const { title, detail, remedy } = textsOf(definition)
  const { node, vmid, storage } = context
  const values = { ...(node && { node }), ...(vmid && { vmid }), ...(storage && { storage }), ...context.values }
  return {
    id,
    isConclusive: rank !== 'inconclusive',
    title,
    detail: fillText(detail, values),
    remedy,
    commands: commands.map((command) => fillCommand(command, values)),
    isGone: definition.isGone?.(withoutOutdated(context)) ?? false,
  }
}

/** The likeliest cause of a failure with its evidence and repairs, or else the key lines and the next check. */
export function explain(failure: Failure, known: Knowledge = {}, source: LogSource | null = null): Explanation {
  const [found] = findCauses(failure, known)
  const context: Context = {
    ...known,
    ...found?.context,
    values: { ...found?.context.values, taskType: failure.type ?? '' },
  }
  const cause = found ? describeCause({ ...found, context }) : null
  const own = found?.definition.repairs ?? []
  if (found && cause?.isConclusive) {
    const repairs = buildRepairs(cause.isGone ? [retry] : own, context)
    // An exit code alone does not say what the program has reported.
    const output = /exit code \d+\s*$/.test(found.evidence) ? keyLines(failure, known.vmid) : []
    const lines = [...new Set([...output, found.evidence])].map((text) => ({ text }))
    return { cause, lines, source, ruledOut: [], repairs }
  }
  const hasDebugLog = failure.log.some((line) => /\b(?:DEBUG|INFO) {2,}\w+ - /.test(line))
  const checks = [startWithDebugLog, ...own, undoChangesAndStart].filter(
    (repair) => !hasDebugLog || repair !== startWithDebugLog,
  )
  return {
    cause,
    lines: keyLines(failure, known.vmid).map((text) => ({ text })),
    source,
    ruledOut: isStart(context) ? ruledOutForStart(withoutOutdated(context)) : [],
    repairs: buildRepairs(checks, context),
  }
}

/** Whether an error message alone shows this cause. */
export const hasCause = (status: string, id: string): boolean =>
  findCauses({ status, log: [] }).some(({ definition }) => definition.id === id)

import type { DetectedProblem } from '@steward/diagnostics'

/** What a user has read on the page of their run: its failed tasks, and its plan's warnings about these guests. */
export type ShownByRun = { run: number; tasks: readonly string[]; rules: readonly string[]; vmids: readonly string[] }

/** Long enough for the configuration of each new guest to be read. */
const lifeSec = 1800
const maxRuns = 50

/** Remembers what users have just seen, so that the same is not sent to their phones. */
export function createShownProblems(now: () => number) {
  const recent = new Map<number, ShownByRun & { at: number }>()
  return {
    note(shown: ShownByRun) {
      recent.delete(shown.run)
      recent.set(shown.run, { ...shown, at: now() })
      for (const run of [...recent.keys()].slice(0, -maxRuns)) recent.delete(run)
    },
    includes({ rule, subject, severity, evidence, explanation }: DetectedProblem): boolean {
      if (recent.size === 0 || severity === 'critical') return false
      const task = explanation?.source?.kind === 'task' ? explanation.source.upid : evidence[0]?.what
      const vmid = subject.kind === 'guest' ? subject.id.split('/')[0] : undefined
      return [...recent.values()].some(
        ({ tasks, rules, vmids, at }) =>
          Math.abs(now() - at) < lifeSec &&
          (tasks.includes(task ?? '') || (rules.includes(rule) && vmids.includes(vmid ?? ''))),
      )
    },
  }
}
